import { expectStatus } from '../../support/api.js';
import { holdNew, release } from './order-seeds.js';
import { never, type Scene } from './scene.js';

/** Creates switches, blocked accounts, and messages to the team. */
export async function settingSeeds(scene: Scene): Promise<void> {
  const { api, sql } = scene;
  await scene.act('operator', 'PUT', '/switches/streams.open-max', { value: 19_999 });
  await scene.act('operator', 'PUT', '/switches/streams.enabled', { value: false });
  await scene.act('operator', 'PUT', '/block-list/scalper', { reason: 'sells on' });
  await scene.act('operator', 'PUT', '/block-list/for-a-while', { reason: 'too fast', until: never });
  await scene.act('operator', 'PUT', '/block-list/forgiven', { reason: 'a mistake' });
  await scene.act('operator', 'DELETE', '/block-list/forgiven', undefined, 204);
  // Refused requests are in the audit log too.
  expectStatus(403, await api.call('GET', '/v1/admin/audit-log', { token: api.as('curious', 'buyer') }));
  await scene.untilFound(`SELECT FROM promotion.audit_log WHERE action = 'refused'`);

  const { items } = await scene.act('auditor', 'GET', '/sales?limit=100');
  const sale = items.find(({ state }: { state: string }) => state === 'OPEN');
  await scene.act('auditor', 'GET', `/sales/${sale.id}/export`);
  const forger = api.buyer('forger');
  await forger.reserve(sale.id, [{ itemId: `${sale.id}-1`, quantity: 1 }], { entryToken: 'et1.forged.forged' });
  await scene.untilFound('SELECT FROM promotion.abuse');

  const save = (name: string, to: 'accepts' | 'away', hears: string[]) =>
    scene.act('operator', 'PUT', `/channels/${name}`, {
      kind: 'webhook',
      url: scene.listener.url(to),
      secret: 'of-the-tests',
      hears,
    });
  await save('on-call', 'accepts', ['alerts', 'digests']);
  await scene.act('operator', 'POST', '/channels/on-call/test');
  await scene.untilFound(`SELECT FROM notification.digest`);
  await save('on-call', 'accepts', ['alerts']);
  // This server answers nothing, so one message waits, and another is given up.
  await save('away', 'away', ['alerts']);
  await scene.act('operator', 'POST', '/channels/away/test');
  await sql.query(
    `UPDATE notification.team_message SET created_at = now() - interval '2 days' WHERE state = 'pending'`,
  );
  await sql.query(`UPDATE notification.channel SET next_at = '-infinity' WHERE name = 'away'`);
  await scene.untilFound(`SELECT FROM notification.team_message WHERE state = 'given-up'`);
  await scene.act('operator', 'POST', '/channels/away/test');
  await sql.query('INSERT INTO notification.watchdog (told_at) VALUES (now())');
}

/** Creates settlements with every result: equal, different, unknown, and running. One difference is settled. */
export async function settlementSeeds(scene: Scene): Promise<void> {
  const { sql, sandbox, api } = scene;
  const compare = async (state: string): Promise<void> => {
    const found = await scene.act('auditor', 'GET', '/settlements/sandbox');
    if (found.state !== state) throw new Error(`the settlement is ${JSON.stringify(found)}, not ${state}`);
  };
  await compare('equal');
  for (const paymentId of ['of-another-shop', 'since-refunded']) {
    const payment = await fetch(`${scene.sandboxUrl}/v1/payments`, {
      method: 'POST',
      headers: { authorization: `Bearer ${scene.sandboxKey}`, 'content-type': 'application/json' },
      body: JSON.stringify({
        paymentId,
        orderId: `another.${paymentId}`,
        amount: { amount: 100, currency: 'GBP' },
        callbackUrl: `${api.run.gatewayUrl}/v1/payments/callbacks/sandbox`,
        expiresAt: never,
      }),
    });
    const { redirectUrl } = (await payment.json()) as { redirectUrl: string };
    await api.buyer().settle(redirectUrl, { outcome: 'capture' });
    await scene.untilFound(`SELECT FROM orders.payment_event WHERE body::text LIKE $1`, [`%${paymentId}%`]);
  }
  await sandbox.refund('since-refunded', 'settles-the-difference', 100);
  await compare('different');
  await sandbox.misbehave({ down: 'refuses' });
  await compare('unknown');
  await sandbox.misbehave({});
  await sql.query(`
    INSERT INTO orders.settlement (id, provider, day, trigger, state, touched_at) VALUES
      ('set-running', 'sandbox', NULL, 'asked', 'running', '${never}'), ('set-daily', 'sandbox', '2026-01-01', 'daily', 'equal', now())`);
}

/** Creates the rows of a warehouse, which this platform does not use. */
export async function outsideSeeds({ sql }: Scene): Promise<void> {
  await sql.query(`
    INSERT INTO orders.warehouse_block (operation_id, kind, sku_id, units, state, granted, done_at, next_attempt_at) VALUES
      ('take-1', 'take', 'stored', 100, 'DONE', 90, now(), now()),
        ('put-back-1', 'put-back', 'stored', 10, 'WAITING', NULL, NULL, '${never}')`);
}

/** Creates runs for groups of dead letters: done, stopped, and waiting. */
export async function deadLetterRunSeed(scene: Scene): Promise<void> {
  const saleId = await scene.sale('Groups of letters', [{}]);
  const run = async (action: string, state: string, more: object = {}): Promise<void> => {
    const [{ queue, error }] = (await scene.act('operator', 'GET', '/dead-letter-groups')).items;
    await scene.act('operator', 'POST', `/dead-letter-groups/${action}`, { queue, error, ...more }, 202);
    await scene.untilFound('SELECT FROM orders.letter_run WHERE action = $1 AND state = $2', [action, state]);
  };
  await scene.park(saleId, 'dina');
  await run('discard', 'DONE', { reason: 'test accounts' });
  const parked = await scene.poison(saleId, 'remy');
  await run('replay', 'STOPPED').finally(() => scene.cure());
  await holdNew(scene, 'orders.letter_run', 'next_attempt_at');
  await run('replay', 'WAITING');
  await release(scene);
  await scene.act('operator', 'POST', `/dead-letters/${parked.letterId}/replay`);
  await parked.buyer.until(parked.id, ['ORDERED']);
}
