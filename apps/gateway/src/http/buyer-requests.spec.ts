import { refuse } from '@floodgate/contracts';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { callOperation } from '../testing/contract.js';
import { aSale, bearer, startBuyersGateway, startGateway } from '../testing/gateway-fixture.js';
import { ReservationFixture } from '../testing/reservation-fixture.js';
import { BuyerRequests } from './buyer-requests.js';

const buyers = Array.from({ length: 8 }, (_, n) => `buyer-${n}`);

describe.each([
  ['the fast path', startBuyersGateway],
  ['Fastify', startGateway],
])('on %s', (_path, start) => {
  let fixture: ReservationFixture;
  beforeEach(async () => void (fixture = await ReservationFixture.start(start)));
  afterEach(() => fixture.gateway.close());
  const tallies = () => fixture.gateway.app.get(BuyerRequests).read();

  it("a join that a service fails is our failure, with the service's own error", async () => {
    const { saleId } = fixture.publish(aSale());
    fixture.client.fail('put-queue-entries', 'FAILED');
    const body = { items: [{ itemId: `${saleId}-1`, quantity: 1 }] };
    for (const name of buyers)
      await callOperation(fixture.gateway.app, 'putQueueEntry', {
        path: { saleId },
        headers: bearer(name, 'buyer'),
        body,
      });
    const { failures } = tallies().join;
    expect(failures).toMatchObject({ count: 8, error: 'FAILED: put-queue-entries', saleIds: [saleId] });
    expect(failures!.buyers).toHaveLength(8);
  });

  it('a sold-out rush, shed load and nonsense are not our failures', async () => {
    const sale = fixture.publish(aSale());
    const statuses = new Set<number>();
    for (const name of buyers) {
      const headers = bearer(name, 'buyer');
      const entryToken = fixture.entryToken(sale.saleId, 60_000, name);
      const items = [{ itemId: `${sale.saleId}-1`, quantity: 1 }];
      for (const word of ['sold-out', 'overloaded'] as const) {
        fixture.decide({ word, itemId: items[0]!.itemId });
        statuses.add((await fixture.reserve(sale, { headers, body: { entryToken, items } })).status);
      }
      statuses.add((await fixture.reserve(sale, { headers, body: { entryToken, items: 'all' } })).status);
      statuses.add((await fixture.reserve(sale, { headers: { authorization: `Bearer ${name}` } })).status);
    }
    expect(statuses).toEqual(new Set([409, 503, 400, 401]));
    expect(tallies().order.failures).toBeNull();
  });
});

it('shedding is a failure once nothing has got through for ten seconds', () => {
  const clock = jest.spyOn(performance, 'now');
  const requests = new BuyerRequests();
  const shedAt = (seconds: number) => {
    clock.mockReturnValue(seconds * 1_000);
    const request = { actor: { accountId: `buyer-${seconds}`, roles: [] }, params: {}, headers: {} };
    requests.count('putQueueEntry', request, refuse('OVERLOADED', 'too-many-requests'));
    return requests.read().join.failures?.count ?? 0;
  };
  const counts = [0, 5, 9, 11, 12, 30].map(shedAt);
  clock.mockRestore();
  expect(counts).toEqual([0, 0, 0, 1, 2, 2]);
});
