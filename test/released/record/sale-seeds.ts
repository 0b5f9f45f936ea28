import { never, skuOf, type Scene } from './scene.js';

const aYearBefore = '2098-01-01T00:00:00.000Z';

/** Creates sales in every state. */
export async function saleSeeds(scene: Scene): Promise<void> {
  const { api } = scene;
  const draft = async (title: string, changes: Record<string, unknown> = {}): Promise<string> => {
    const input = api.saleInput([{ skuId: skuOf(title), title }], { title, closesAt: never, ...changes });
    return (await scene.act('merchant', 'POST', '/sales', input, 201)).id;
  };
  const submitted = async (title: string, changes: Record<string, unknown> = {}): Promise<string> => {
    const id = await draft(title, changes);
    await scene.act('merchant', 'POST', `/sales/${id}/submit`);
    return id;
  };
  await scene.act('merchant', 'PATCH', `/sales/${await draft('Draft')}`, { title: 'Draft, changed' });
  await submitted('Submitted');
  await scene.act('approver', 'POST', `/sales/${await submitted('Rejected')}/reject`, { reason: 'too dear' });
  await scene.act('approver', 'POST', `/sales/${await submitted('Approved', { opensAt: aYearBefore })}/approve`);
  await scene.sale('Armed', [{}], { opensAt: new Date(Date.now() + 300_000).toISOString() });

  const paused = await scene.sale('Paused', [{}]);
  await scene.buy(paused, 'paula');
  await scene.act('operator', 'POST', `/sales/${paused}/pause`);
  const closed = await scene.sale('Closed early', [{}]);
  await scene.buy(closed, 'clara');
  await scene.act('operator', 'POST', `/sales/${closed}/close`);
  const withdrawn = await scene.sale('Withdrawn', [{}]);
  const refunded = await scene.buy(withdrawn, 'wanda');
  await scene.order(withdrawn, 'walter');
  await scene.act('operator', 'POST', `/sales/${withdrawn}/withdraw`);
  await refunded.buyer.until(refunded.id, ['RELEASED']);

  const past = await scene.sale('Ended by the clock', [{}], { closesAt: new Date(Date.now() + 6_000).toISOString() });
  await scene.buy(past, 'peter');
  await scene.untilFound(`SELECT FROM promotion.sale WHERE id = $1 AND closes_at < clock_timestamp()`, [past]);
}

/** Creates a sale for invited accounts and holders of a code, with limits and a puzzle. */
export async function audienceSeed(scene: Scene): Promise<void> {
  const { api } = scene;
  const input = api.saleInput([{ skuId: 'invited', perAccount: 1 }], {
    title: 'For the invited',
    closesAt: never,
    limits: { perAccount: 2, perIp: 50, attemptsPerMinute: 60 },
    challenge: 'proof-of-work',
  });
  const { id } = await scene.act('merchant', 'POST', '/sales', input, 201);
  await scene.act('merchant', 'POST', `/sales/${id}/audience`, { accounts: ['ines', 'ivan'] });
  await scene.act('merchant', 'POST', `/sales/${id}/audience-codes`, { codes: [{ code: 'let-me-in', uses: 2 }] });
  await scene.act('merchant', 'POST', `/sales/${id}/submit`);
  await scene.act('approver', 'POST', `/sales/${id}/approve`);
  await scene.untilFound(`SELECT FROM promotion.sale WHERE id = $1 AND state = 'ARMED'`, [id]);
  const guest = { token: api.as('gina', 'buyer'), body: { code: 'let-me-in' } };
  // The gateway gets the sale a moment after Postgres.
  for (let tries = 0; (await api.call('POST', `/v1/sales/${id}/audience`, guest)).status !== 200; tries++)
    if (tries > 100) throw new Error('the guest is not let in');
}

/** Creates stock changes: units added, removed, refused, and moved between lanes. */
export async function stockSeed(scene: Scene): Promise<void> {
  const id = await scene.sale('Two lanes', [{ quota: 200 }]);
  const change = (delta: number, status: number) =>
    scene.actOnce(`/sales/${id}/items/${id}-1/stock`, { delta, reason: `by ${delta}` }, status);
  await change(5, 200);
  await change(-3, 200);
  await change(-1_000, 409);
  for (const name of ['lara', 'leo', 'lina', 'lou']) await scene.order(id, name, { quantity: 45 });
  await scene.untilFound('SELECT FROM orders.stock_change WHERE sale_id = $1 AND to_lane IS NOT NULL', [id]);
  // These states only occur after a crash between Redis and Postgres.
  await scene.sql.query(
    `INSERT INTO orders.stock_change (sale_id, rid, lane, item_id, delta, account_id, reason, state)
     SELECT $1, $1 || '.' || state, 0, $1 || '-1', -1, 'o-test', 'interrupted', state FROM unnest(ARRAY['ASKED', 'REJECTED']) AS state`,
    [id],
  );
  await scene.act('operator', 'PUT', '/inventory/counted', { units: 7 });
  await scene.act('operator', 'PUT', '/inventory/counted', { units: 8 });
}
