import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { Database } from '@floodgate/platform';
import type { RunningService } from '@floodgate/platform/testing';
import { SoldOrderStore } from '../sold-orders/sold-order.store.js';
import { startFulfilment } from '../support/start-fulfilment.js';

let at: RunningService;
let database: Database;
beforeAll(async () => {
  at = await startFulfilment();
  database = at.get(Database);
});
afterAll(() => at?.stop());

it("an erasure removes what a merchant's server has answered, and a late message brings no reference back", async () => {
  await database.query(`WITH m AS (INSERT INTO merchant (merchant_id) VALUES ('of I') RETURNING merchant_no),
      s AS (INSERT INTO sold_sale (sale_id, merchant_no) SELECT 'I', merchant_no FROM m),
      e AS (INSERT INTO event (merchant_no, number, type, subject, at) SELECT merchant_no, 900, 'order.paid', 'I.1', now() FROM m),
      w AS (INSERT INTO webhook (merchant_no, name, url, key_id, sealed, saved_by, position)
        SELECT merchant_no, 'w', '', '', '', '', 900 FROM m)
    INSERT INTO webhook_failure (merchant_no, name, number, state, next_attempt_at, answer)
    SELECT merchant_no, 'w', 900, 'SKIPPED', now(), 'no Ann' FROM m`);
  const order = { rid: 'I.1', version: 2, paidAtMs: 1, state: 'PAID' as const, items: [], reference: 'for Ann' };
  const follow = () => database.transaction((tx) => at.get(SoldOrderStore).put(tx, [order], true));
  const stored = () => database.query("SELECT reference, answer FROM sold_order, webhook_failure WHERE rid = 'I.1'");
  await follow();
  expect(await stored()).toEqual([{ reference: 'for Ann', answer: 'no Ann' }]);
  await at.client.request('erase-recipients', { rids: ['I.1'] });
  await follow();
  expect(await stored()).toEqual([{ reference: null, answer: '' }]);
});
