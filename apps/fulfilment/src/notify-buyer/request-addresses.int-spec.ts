import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { MessageBody, OrderDocumentView } from '@floodgate/contracts';
import { Database, type Outbox } from '@floodgate/platform';
import { neverStopping, type RunningService } from '@floodgate/platform/testing';
import type { OrderDocuments } from '../document/order-documents.js';
import { startFulfilment } from '../support/start-fulfilment.js';
import { RequestAddressesJob } from './request-addresses.job.js';

let service: RunningService;
let database: Database;
let job: RequestAddressesJob;
const requested: string[] = [];
/** What the order service and a buyer have changed since the list was written. */
const update: Record<string, Partial<OrderDocumentView>> = {
  'A.just-given': { recipient: { name: 'Ann' } },
  'A.just-refunded': { refunding: true },
};

beforeAll(async () => {
  // The test runs the job itself, with the documents of a fake order service.
  service = await startFulfilment((builder) => builder.overrideProvider(RequestAddressesJob).useValue({}));
  database = service.get(Database);
  const documents = {
    of: async (rids: string[]) =>
      rids.map((id) => ({ id, state: 'PAID', amount: {}, items: [], money: { charges: [] }, ...update[id] })),
  };
  const outbox = {
    add: async (_tx: unknown, _name: string, bodies: MessageBody<'order.address-requested'>[]) =>
      void requested.push(...bodies.flatMap(({ orders }) => orders.map(({ rid }) => rid))),
  };
  job = new RequestAddressesJob(database, documents as unknown as OrderDocuments, outbox as unknown as Outbox);
  await database.query(`
    INSERT INTO merchant (merchant_id) VALUES ('m');
    INSERT INTO sale_recipient (sale_id, version, asked)
    VALUES ('A', 1, 'address'), ('B', 1, 'address'), ('C', 1, 'contact'), ('N', 1, 'none');
    INSERT INTO sold_sale (sale_id, merchant_no) SELECT sale_id, merchant_no FROM sale_recipient, merchant`);
});
afterAll(() => service?.stop());

const paid = (rids: string[], ago: string, state = 'PAID') =>
  database.query(
    `INSERT INTO sold_order (rid, sale_id, merchant_no, version, paid_at, state, items)
     SELECT rid, split_part(rid, '.', 1), merchant_no, 1, now() - $2::interval, $3, '[]' FROM unnest($1::text[]) AS rid, merchant`,
    [rids, ago, state],
  );

it('asks once for an address that is still missing 15 minutes after the payment', async () => {
  await paid(['A.missing', 'A.given', 'A.erased', ...Object.keys(update), 'C.contact', 'N.none'], '20 minutes');
  await paid(['A.refunded'], '20 minutes', 'RELEASED');
  await paid(['A.vouchers'], '20 minutes', 'FULFILLED');
  await paid(['A.old'], '25 hours');
  await paid(['A.new'], '10 minutes');
  await database.query(`UPDATE sold_order SET is_erased = true WHERE rid = 'A.erased'`);
  await service.client.request('set-recipient', { rid: 'A.given', recipient: { name: 'Ann' }, isReplaceable: false });
  await job.run(neverStopping);
  expect(requested.splice(0)).toEqual(['A.missing']);

  await database.query(`UPDATE sold_order SET paid_at = now() - interval '16 minutes' WHERE rid = 'A.new'`);
  await job.run(neverStopping);
  expect(requested.splice(0)).toEqual(['A.new']);
});

it('asks each buyer of a rush once, also if two instances run', async () => {
  const rids = Array.from({ length: 1_001 }, (_, at) => `B.${at}`);
  await paid(rids, '20 minutes');
  await Promise.all([job.run(neverStopping), job.run(neverStopping)]);
  expect(requested.splice(0).toSorted()).toEqual(rids.toSorted());
});
