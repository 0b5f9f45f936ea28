import { randomUUID } from 'node:crypto';
import { expect } from '@jest/globals';
import { expectStatus, type Api } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';

/**
 * Makes an activity of two sessions, in one of which a buyer may buy, and sells a unit in the first.
 * @returns the rest of the test, which waits for the second session
 */
export async function playFirstSession(api: Api): Promise<() => Promise<void>> {
  const startMs = Date.now();
  const at = (seconds: number): string => new Date(startMs + seconds * 1_000).toISOString();
  const offer = { skuId: `sku-${randomUUID()}`, quota: 3 };
  const make = async (opensAt: string, closesAt: string): Promise<string> =>
    expectStatus(201, await api.admin('merchant', 'POST', '/sales', api.saleInput([offer], { opensAt, closesAt }))).id;
  const first = await make(at(-1), at(25));
  const second = await make(at(86), at(900));
  const body = { title: 'Hours', saleIds: [first, second], units: 'left', oneSessionPerBuyer: true };
  const { id } = expectStatus(201, await api.admin('merchant', 'POST', '/activities', body));
  expectStatus(200, await api.admin('merchant', 'POST', `/activities/${id}/submit`));
  expectStatus(200, await api.admin('approver', 'POST', `/activities/${id}/approve`));
  const listed = expectStatus(200, await api.call('GET', `/v1/sales?activityId=${id}`));
  expect(listed.items.map((sale: { id: string }) => sale.id)).toEqual([first, second]);

  const winner = api.buyer();
  const buy = async (saleId: string, buyer = api.buyer()) => {
    const response = await buyer.reserve(saleId, [{ itemId: `${saleId}-1`, quantity: 1 }]);
    if (response.status === 202) await buyer.until(response.body.reservationId, ['ORDERED']);
    return response.body.code ?? response.status;
  };
  await eventually(async () => expect(await buy(first, winner)).toBe(202), { timeoutMs: 25_000 });

  return async () => {
    await eventually(
      async () =>
        expect(expectStatus(200, await api.admin('operator', 'GET', `/sales/${second}`))).toMatchObject({
          state: 'OPEN',
          items: [{ quota: 5 }],
        }),
      { timeoutMs: 120_000 },
    );
    await eventually(async () => expect(await buy(second, winner)).toBe('LIMIT_REACHED'), { timeoutMs: 20_000 });
    const responses = [];
    for (let buyers = 0; buyers < 6; buyers++) responses.push(await buy(second));
    expect(responses).toEqual([202, 202, 202, 202, 202, 'SOLD_OUT']);
    for (const [saleId, item] of [
      [first, { quota: 1, held: 1 }],
      [second, { quota: 5, held: 5 }],
    ] as const)
      await eventually(
        async () => expect(await api.audit(saleId)).toMatchObject({ verdict: 'clean', findings: [], items: [item] }),
        { timeoutMs: 60_000 },
      );
  };
}
