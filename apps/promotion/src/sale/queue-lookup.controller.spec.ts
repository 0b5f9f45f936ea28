import { accept, pseudonymOf, requests, type RequestOf } from '@floodgate/contracts';
import { expect, it } from '@jest/globals';
import { QueueLookupController } from './queue-lookup.controller.js';

const sale = { ridSecret: 'ab'.repeat(16), personRule: 'mailbox' };

it('finds accounts by the place of their person, and by the place that an earlier release gave the account', async () => {
  const inLine = new Set(
    ['buyer999@shop.example', 'Buyer7@shop.example'].map((one) => pseudonymOf(sale.ridSecret, one)),
  );
  const client = {
    request(name: 'find-queue-places', body: RequestOf<'find-queue-places'>) {
      const { pseudonyms } = requests[name].request.parse(body);
      return Promise.resolve(accept({ pseudonyms: pseudonyms.filter((one) => inLine.has(one)) }));
    },
  };
  const controller = new QueueLookupController({ find: () => Promise.resolve(sale) } as never, client as never);
  const accountIds = Array.from({ length: 1_000 }, (_, nth) => `Buyer${nth}@shop.example`);
  expect(await controller.find({ saleId: 'Sale000001', accountIds })).toEqual(
    accept({ accountIds: ['Buyer7@shop.example', 'Buyer999@shop.example'] }),
  );
});

it.each([
  ['APPROVED', ['ann']],
  ['WITHDRAWN', []],
])('in a sale that is %s, finds these buyers with an entry: %j', async (state, accountIds) => {
  const client = {
    request: (_name: string, { pseudonyms, withEntries }: RequestOf<'find-queue-places'>) =>
      Promise.resolve(accept({ pseudonyms: withEntries ? pseudonyms : [] })),
  };
  const sales = { find: () => Promise.resolve({ ...sale, state }) };
  const controller = new QueueLookupController(sales as never, client as never);
  expect(await controller.find({ saleId: 'Sale000001', accountIds: ['ann'] })).toEqual(accept({ accountIds }));
});
