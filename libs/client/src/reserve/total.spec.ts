import { priceOf } from '@floodgate/contracts';
import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { enterRaffle } from '../raffle/raffle.js';
import { getSale } from '../sales.js';
import { problem, scriptedClient, type Sent } from '../testing/scripted-client.js';
import type { Client } from '../client.js';
import { reserve } from './reserve.js';
import { totalOf, type TotalOptions } from './total.js';

const euros = (amount: number) => ({ amount, currency: 'EUR' });
const items = [{ itemId: 'I1', quantity: 1 }];

it('the total of the client is that of the platform', async () => {
  const anyLine = fc.record({
    kind: fc.constantFrom('goods', 'voucher'),
    price: fc.nat(5),
    quantity: fc.integer({ min: 1, max: 3 }),
  });
  const anyAmount = fc.nat(20).map(euros);
  const anyShipping = fc.option(
    fc.record({ fee: anyAmount, freeFrom: fc.option(anyAmount), countries: fc.constant(null) }),
  );
  const isSame = fc.property(fc.array(anyLine, { minLength: 1, maxLength: 3 }), anyShipping, (lines, shipping) => {
    const sale: any = {
      shipping,
      items: lines.map(({ kind, price }, at) => ({ id: `${at}`, kind, price: euros(price) })),
    };
    const wanted = lines.map(({ quantity }, at) => ({ itemId: `${at}`, quantity }));
    expect(totalOf(sale, wanted)).toEqual(euros(priceOf({ shipping }, lines).amount));
  });
  await fc.assert(isSame, { seed: 1, numRuns: 500 });
});

/** A sale whose price can change. */
function shop() {
  const sale = { price: 1_000, accepted: [] as (number | undefined)[] };
  const { client } = scriptedClient(({ path, body }: Sent) => {
    if (path.includes('/description'))
      return { revision: `${sale.price}`, items: [{ id: 'I1', price: euros(sale.price) }] };
    if (path.endsWith('/stock')) return { revision: `${sale.price}`, items: [] };
    if (path.endsWith('/entry-token')) return { token: 't' };
    const { maxTotal } = body;
    if (maxTotal?.amount < sale.price) return problem(412, 'PRICE_CHANGED', { total: euros(sale.price), maxTotal });
    sale.accepted.push(maxTotal?.amount);
    return { reservationId: 'R1' };
  });
  return { client, sale };
}

describe.each([
  ['a reservation', (client: Client, options?: TotalOptions) => reserve(client, 'S1', items, options)],
  ['a raffle entry', (client: Client, options?: TotalOptions) => enterRaffle(client, 'S1', 'I1', options)],
])('%s', (_, send) => {
  it('costs no more than the client has read', async () => {
    const { client, sale } = shop();
    await getSale(client, 'S1');
    sale.price = 2_500;
    expect(await send(client)).toMatchObject({ code: 'PRICE_CHANGED', total: euros(2_500), maxTotal: euros(1_000) });
    expect(await send(client, { maxTotal: euros(2_500) })).toMatchObject({ ok: true });
    expect(sale.accepted).toEqual([2_500]);
  });

  it('names no total if the program wants none', async () => {
    const { client, sale } = shop();
    await getSale(client, 'S1');
    await send(client, { maxTotal: null });
    expect(sale.accepted).toEqual([undefined]);
  });
});
