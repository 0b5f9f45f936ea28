import { expectStatus } from '../../support/api.js';
import type { UnderWay } from '../released-data.js';
import { release } from './order-seeds.js';
import { allocateLastUnit } from './queue-seeds.js';
import { never, type Scene } from './scene.js';

/** Creates orders that wait for an unavailable provider to open, close or refund their payment. */
export async function waitForProvider(scene: Scene): Promise<void> {
  const id = await scene.sale('The provider is away', [{}]);
  const withdrawn = await scene.sale('Withdrawn, not refunded', [{}]);
  const paid = await scene.buy(withdrawn, 'rita');
  const starting = await scene.order(id, 'stan');
  const closing = await scene.order(id, 'carl');
  expectStatus(201, await closing.buyer.startPayment(closing.id));
  await scene.sandbox.misbehave({ down: 'refuses' });
  expectStatus(503, await starting.buyer.startPayment(starting.id));
  expectStatus(503, await closing.buyer.cancel(closing.id));
  await scene.act('operator', 'POST', `/sales/${withdrawn}/withdraw`);
  await scene.untilFound(`SELECT FROM orders.refund WHERE rid = $1 AND last_error IS NOT NULL`, [paid.id]);
  await scene.untilFound(`SELECT FROM orders.orders WHERE rid = $1 AND close_error IS NOT NULL`, [closing.id]);
  await scene.sql.query(`UPDATE orders.refund SET next_attempt_at = $1 WHERE state = 'WAITING'`, [never]);
  await scene.sql.query(`UPDATE orders.orders SET next_attempt_at = $1 WHERE state = 'CLOSING'`, [never]);
  await scene.sandbox.misbehave({});
}

/**
 * Stops the platform while orders are under way. The outboxes and a table lock hold the last changes back.
 * @param stop dumps Redis, and freezes all processes of the platform
 */
export async function interrupt(scene: Scene, stop: () => Promise<void>): Promise<UnderWay> {
  const { sql, sandbox } = scene;
  const another = await scene.sale('Paused, not told', [{}]);
  const saleId = await scene.sale('Open', [{ quota: 20 }]);
  await scene.buy(saleId, 'olga');
  const parked = await scene.park(saleId, 'pia');
  const open = await scene.order(saleId, 'otto');
  const { redirectUrl } = expectStatus(201, await open.buyer.startPayment(open.id));
  const detected = await scene.order(saleId, 'nina');
  const cancelled = await scene.order(saleId, 'olaf');

  await sandbox.misbehave({ delayCallback: 1, delayCallbackMs: 600_000 });
  await scene.settle(detected, 'capture');
  for (const schema of ['orders', 'promotion', 'notification', 'fulfilment']) await holdOutbox(scene, schema);
  await sql.query('UPDATE fulfilment.parcel SET tell_at = now() WHERE rid = $1', [
    scene.names.orders['two-parcels']?.orderId,
  ]);
  await scene.untilFound('SELECT FROM fulfilment.outbox WHERE next_at = $1', [never]);
  expectStatus(202, await cancelled.buyer.cancel(cancelled.id));
  await scene.act('operator', 'POST', `/sales/${another}/pause`);
  const channel = { kind: 'webhook', url: scene.listener.url('away'), secret: 'of-the-tests', hears: ['alerts'] };
  await scene.act('operator', 'PUT', '/channels/new', channel);

  await sql.query('BEGIN; LOCK TABLE orders.orders IN SHARE ROW EXCLUSIVE MODE');
  // After a failure, the empty table of grants is reported as a gap.
  await allocateLastUnit(scene).catch((error: Error) => console.log(`allocateLastUnit: FAILED ${error.stack}`));
  const unrecorded = await scene.reserve(saleId, 'rosa');
  await stop();
  // Transactions that wait for the lock must not continue after the rollback.
  await sql.query(
    'SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()',
  );
  await sql.query('ROLLBACK');
  await release(scene);
  const known = ({ buyer, id }: { buyer: { accountId: string }; id: string }) => ({
    accountId: buyer.accountId,
    orderId: id,
  });
  return {
    saleId,
    itemId: `${saleId}-1`,
    payment: { ...known(open), redirectUrl },
    notice: known(detected),
    reservation: known(unrecorded),
    parked: { ...known(parked), letterId: parked.letterId },
  };
}

async function holdOutbox({ sql }: Scene, schema: string): Promise<void> {
  await sql.query(`
    CREATE OR REPLACE FUNCTION public.hold_outbox() RETURNS trigger LANGUAGE plpgsql AS $$
    BEGIN NEW.next_at := '${never}'; RETURN NEW; END $$;
    CREATE TRIGGER hold BEFORE INSERT ON ${schema}.outbox FOR EACH ROW EXECUTE FUNCTION public.hold_outbox()`);
}

const neverMs = Date.parse(never);
const untilNever = `(timestamptz '${never}' - now())`;

/** Moves all deadlines to the far future, and makes messages due at once when a platform starts on the data. */
export const stopTimeSql = `
  UPDATE orders.orders SET pay_by = '${never}' WHERE state = 'PENDING';
  UPDATE orders.orders SET checkout_until = '${never}' WHERE checkout_until IS NOT NULL;
  UPDATE orders.payment_reminder SET check_at = '${never}';
  UPDATE orders.sale SET waitlist_ends_at_ms = ${neverMs} WHERE waitlist_ends_at_ms IS NOT NULL AND selling_ended_at_ms IS NULL;
  UPDATE promotion.sale SET more_terms = more_terms || '{"waitlistEndsAtMs": ${neverMs}}'
    WHERE id IN (SELECT sale_id FROM orders.sale WHERE waitlist_ends_at_ms = ${neverMs});
  DELETE FROM orders.heartbeat; -- Otherwise the time since the recording counts as an outage, and moves the deadlines.
  DELETE FROM orders.outage;
  UPDATE orders.payment SET expires_at = '${never}' WHERE state IN ('STARTING', 'OPEN');
  UPDATE orders.dead_letter SET close_at = '${never}' WHERE state = 'waiting';
  UPDATE orders.outbox SET next_at = now();
  UPDATE promotion.outbox SET next_at = now();
  UPDATE notification.outbox SET next_at = now();
  UPDATE fulfilment.outbox SET next_at = now();
  UPDATE orders.sale SET archive_next_at = '${never}' WHERE archived_at IS NULL;
  UPDATE orders.sale SET archived_at = archived_at + ${untilNever} WHERE sale_id IN (SELECT sale_id FROM orders.queue_entry);
  UPDATE orders.partner_task SET next_attempt_at = '${never}', created_at = '${never}';
  UPDATE orders.partner_order SET asked_at = '${never}' WHERE state = 'ISSUING';
  UPDATE fulfilment.parcel SET tell_at = '${never}', parcel = parcel || '{"tellAt": "${never}"}' WHERE tell_at IS NOT NULL;
  UPDATE fulfilment.recipient SET released_at = '${never}' WHERE released_at IS NOT NULL;
  UPDATE fulfilment.recipient SET settled_at = '${never}' WHERE settled_at IS NOT NULL;
  UPDATE fulfilment.order_export SET updated_at = '${never}';
  UPDATE fulfilment.event SET at = at + ${untilNever};
  UPDATE orders.dead_letter SET updated_at = updated_at + ${untilNever} WHERE state <> 'waiting';
  UPDATE orders.letter_run SET updated_at = updated_at + ${untilNever};
  UPDATE orders.partner_order SET created_at = '${never}' WHERE sale_id IS NULL;
  UPDATE orders.shop_order SET released_at = '${never}' WHERE released_at IS NOT NULL;
  UPDATE fulfilment.webhook SET leased_until = '${never}';
  UPDATE fulfilment.webhook_failure SET next_attempt_at = '${never}', failed_at = '${never}';
  UPDATE fulfilment.opt_in_event SET at = at + ${untilNever};
  UPDATE fulfilment.opt_in_cursor SET leased_until = '${never}';
  UPDATE fulfilment.opt_in_failure SET next_attempt_at = '${never}', failed_at = '${never}';
  UPDATE notification.buyer_contact SET mail_at = mail_at + ${untilNever};
  UPDATE notification.queue_mail SET claimed_until = '${never}' WHERE state = 'waiting';
  UPDATE notification.waitlist_mail SET claimed_until = '${never}' WHERE state = 'waiting';
  UPDATE notification.team_message SET created_at = '${never}' WHERE state = 'pending';
  UPDATE notification.team_message SET settled_at = settled_at + ${untilNever};
  UPDATE notification.raffle_mail SET claimed_until = '${never}';
  UPDATE notification.channel SET next_at = '${never}' WHERE name = 'away';
  UPDATE notification.buyer_message SET state = 'superseded' WHERE (rid, kind) IN
    (SELECT rid, kind FROM notification.buyer_message WHERE state = 'delivered' LIMIT 1);
  UPDATE notification.buyer_message SET state = 'pending', body = 'It is paid.', delivered_at = NULL WHERE (rid, kind) IN
    (SELECT rid, kind FROM notification.buyer_message WHERE state = 'delivered' LIMIT 1);
  UPDATE promotion.sale SET opens_at = '2098-01-01' WHERE title = 'Armed';
  UPDATE orders.sale SET opens_at_ms = extract(epoch FROM timestamptz '2098-01-01Z') * 1000 WHERE title = 'Armed'`;
