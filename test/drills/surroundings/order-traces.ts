import { randomUUID } from 'node:crypto';
import { orderNumber } from '@floodgate/contracts';
import { expect, it } from '@jest/globals';
import { expectStatus, signToken, type Buyer } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import { inTime } from '../../support/in-time.js';
import type { Surroundings } from './surroundings.js';

const patiently = { timeoutMs: 90_000 };
const iso = (atMs: number): string => new Date(atMs).toISOString();

export function orderTraceTests(world: () => Surroundings): void {
  const emailOf = ({ accountId }: Buyer): string => `${accountId}@shop.example`;
  function newBuyer(): Buyer {
    const buyer = world().api.buyer(randomUUID());
    const claims = { email: emailOf(buyer) };
    return Object.assign(buyer, {
      token: signToken(world().platform.run.jwtSecret, buyer.accountId, ['buyer'], claims),
    });
  }

  /** Enters all buyers in time, and returns their order IDs once they have won. */
  async function win(
    buyers: Buyer[],
    route: string,
    terms: (byMs: number) => Record<string, unknown>,
    entry: (itemId: string) => object,
  ): Promise<string[]> {
    const { api } = world();
    const url = await inTime(async (byMs) => {
      const { id, items } = await api.armedSale([{ quota: buyers.length }], terms(byMs));
      const path = `/v1/sales/${id}/${route}`;
      for (const { token } of buyers)
        expectStatus(200, await api.call('PUT', path, { token, body: entry(items[0]!.id) }));
      return path;
    });
    const orderOf = ({ token }: Buyer): Promise<string> =>
      eventually(async () => {
        const { state, reservationId } = expectStatus(200, await api.call('GET', url, { token }));
        expect(['ORDERED', 'WON']).toContain(state);
        return reservationId;
      }, patiently);
    return Promise.all(buyers.map(orderOf));
  }

  async function comeFirst(buyers: Buyer[]): Promise<string[]> {
    const { id, items } = await world().api.armedSale([{ quota: buyers.length }], { firstCome: true });
    return Promise.all(
      buyers.map(async (buyer) => {
        const { reservationId } = expectStatus(
          202,
          await buyer.reserveUntilDecided(id, [{ itemId: items[0]!.id, quantity: 1 }]),
        );
        await buyer.until(reservationId, ['ORDERED'], patiently.timeoutMs);
        return reservationId;
      }),
    );
  }

  /** What a search for this order shows: the spans that have its ID, and all spans of their traces. */
  function search(orderId: string): { own: string[]; traces: string[] } {
    const { collector } = world();
    const own = collector.spans.filter(({ attributes }) => attributes['floodgate.order_id'] === orderId);
    for (const { attributes } of own) expect(attributes['floodgate.order_number']).toBe(orderNumber(orderId));
    const traces = own.flatMap(({ traceId }) => collector.trace(traceId));
    return { own: own.map(({ name }) => name), traces: traces.map(({ name }) => name) };
  }

  it.each<[string, (buyers: Buyer[]) => Promise<string[]>, string[]]>([
    [
      'winners at the opening',
      (buyers) =>
        win(
          buyers,
          'queue-entry',
          (byMs) => ({ opensAt: iso(byMs + 1_000) }),
          (itemId) => ({ items: [{ itemId, quantity: 1 }] }),
        ),
      ['reserve-for-winner'],
    ],
    [
      'raffle winners',
      (buyers) =>
        win(
          buyers,
          'raffle/entry',
          (byMs) => ({ mode: 'lottery', entriesCloseAt: iso(byMs) }),
          (itemId) => ({ itemId }),
        ),
      [],
    ],
    ['first-come buyers', comeFirst, ['POST /v1/sales/:saleId/reservations']],
  ])('the order IDs of %s find the placing, the provider call, the payment and the email', async (_, buy, more) => {
    const { api, collector } = world();
    expectStatus(200, await api.admin('operator', 'PUT', '/switches/line.draw-seconds', { value: 1 }));
    const buyers = [newBuyer(), newBuyer(), newBuyer()];
    const ids = await buy(buyers).finally(() => api.resetSwitches());
    await Promise.all(buyers.map((buyer, at) => buyer.pay(ids[at]!)));
    await eventually(() => {
      for (const { own, traces } of ids.map(search)) {
        expect(own).toEqual(
          expect.arrayContaining([...more, 'place-order', 'sandbox open', 'pay-order', 'send-email']),
        );
        expect(traces).toEqual(expect.arrayContaining(['publish order.created', 'publish order.paid', 'smtp send']));
      }
    }, patiently);
    for (const { accountId } of buyers) expect(collector.text).not.toContain(accountId);
    // Anyone with a payment's ID can open its page.
    expect(collector.text).not.toMatch(/pay-[\w-]{22}/);
  });

  it("a refunded order's ID finds the refund at the provider", async () => {
    const buyer = newBuyer();
    const [id] = (await comeFirst([buyer])) as [string];
    await buyer.pay(id);
    const token = world().api.as('m-test', 'merchant');
    const refund = { token, key: randomUUID(), body: { reason: 'Damaged', units: 'sell' } };
    expectStatus(202, await world().api.call('POST', `/v1/admin/orders/${id}/refund`, refund));
    await eventually(() => {
      const { own, traces } = search(id);
      expect(own).toEqual(expect.arrayContaining(['refund-payment', 'close-order']));
      expect(traces).toContain('sandbox refund');
    }, patiently);
  });
}
