import { accept, refuse, type SaleDocument, type WaitingLine } from '@floodgate/contracts';
import { afterAll, beforeAll, beforeEach, expect, it } from '@jest/globals';
import { EntryTokens } from '../entry/entry-token.js';
import { WaitingLines } from '../sale-cache/waiting-lines.js';
import { callOperation } from '../testing/contract.js';
import { aSale, bearer } from '../testing/gateway-fixture.js';
import { buyer, codeOf, ReservationFixture } from '../testing/reservation-fixture.js';

let fixture: ReservationFixture;
let sale: SaleDocument;
let sales = 0;
beforeAll(async () => {
  fixture = await ReservationFixture.start();
  fixture.client.on('make-wish', () => refuse('LIMIT_REACHED', 'limit-reached', { limit: 1, scope: 'sale' }));
});
afterAll(() => fixture.gateway.close());
beforeEach(() => {
  sale = aSale({ saleId: `List${++sales}`, returns: 'list' });
});

/** The sale has a line with 50 numbers, in which each account that joins has this one. */
function withLine(number: number): void {
  const { saleId, opensAtMs, closesAtMs } = sale;
  const line = {
    saleId,
    version: 1,
    atMs: Date.now(),
    opensAtMs,
    closesAtMs,
    joined: 0,
    draw: null,
    counter: 50,
    last: 50,
  };
  fixture.gateway.app.get(WaitingLines, { strict: false }).apply([{ ...line, drawAtMs: opensAtMs } as WaitingLine]);
  fixture.client.on('join-line', ({ accounts }) => accept({ numbers: accounts.map(() => number) }));
}

const tokenWith = (number: number, { accountId = buyer, saleId = sale.saleId } = {}): string =>
  fixture.gateway.app
    .get(EntryTokens, { strict: false })
    .issue({ saleId, accountId, notBeforeMs: sale.opensAtMs, expiresMs: sale.closesAtMs, number });

function wish(entryToken?: string) {
  fixture.publish(sale);
  return callOperation(fixture.gateway.app, 'createWish', {
    path: { saleId: sale.saleId },
    headers: bearer(buyer, 'buyer'),
    body: { entryToken, items: [{ itemId: `${sale.saleId}-1`, quantity: 100 }] },
  });
}

const sentLines = () =>
  fixture.client.bodies('make-wish').flatMap(({ saleId, line }) => (saleId === sale.saleId ? [line] : []));

it('a waitlist entry does not give a sale a line', async () => {
  await wish();
  expect(sentLines()).toEqual([null]);
});

it("a waitlist entry has the number of the buyer's own token, or else the one that the line gives", async () => {
  withLine(51);
  await wish(tokenWith(3));
  for (const token of [undefined, 'other', tokenWith(3, { accountId: 'eve' }), tokenWith(3, { saleId: 'Other' })])
    await wish(token);
  expect(sentLines()).toEqual([
    { number: 3, last: 50 },
    ...Array.from({ length: 4 }, () => ({ number: 51, last: 51 })),
  ]);
});

it('a buyer whose number is not drawn yet must ask again', async () => {
  withLine(0);
  expect([codeOf(await wish(tokenWith(0))), sentLines()]).toEqual([[503, 'UNAVAILABLE'], []]);
});
