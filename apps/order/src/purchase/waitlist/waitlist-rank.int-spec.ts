import type { RequestOf, SaleDocument } from '@floodgate/contracts';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { accepted } from '../../support/accepted.js';
import type { OrderHarness } from '../../support/order-harness.js';
import { linesOf, SaleExportHarness, type Row } from '../../support/sale-export-harness.js';

let harness: SaleExportHarness;
let at: OrderHarness;
beforeAll(async () => {
  harness = await SaleExportHarness.start();
  at = harness.at;
}, 60_000);
afterAll(() => harness?.stop());

const numbered = (number: number) => ({ number, last: 50 });

/** A sale with a waitlist, and one unit that the account `first` has. */
async function soldOut() {
  const sale: SaleDocument = await at.sale({ returns: 'list', personRule: 'mailbox' }, 1);
  const { saleId } = sale;
  const items = [{ itemId: sale.items[0]!.itemId, quantity: 1 }];
  const { client } = at.service;
  const reserve = (accountId: string) =>
    at.database.transaction((tx) =>
      at.purchaseService.place(tx, saleId, 0, [at.reserved(sale, accountId).reservation]),
    );
  const holder = async () =>
    (
      await at.database.query<{ rid: string; accountId: string }>(
        `SELECT rid, account_id AS "accountId" FROM orders WHERE sale_id = $1 AND state = 'PENDING'`,
        [saleId],
      )
    )[0]!;
  await reserve('first');
  return {
    saleId,
    reserve,
    /** @returns the place that the buyer sees */
    join: async (accountId: string, line: RequestOf<'make-wish'>['line']) =>
      accepted(await client.request('make-wish', { saleId, accountId, ipHash: '', items, line })).place,
    /** Cancels the order that has the unit. @returns who has it now */
    passOn: async (): Promise<string> => {
      const { rid } = await holder();
      await at.database.transaction((tx) => at.purchaseService.closeOrders(tx, saleId, [rid], 'cancelled-by-buyer'));
      return (await holder()).accountId;
    },
  };
}

describe('the waitlist of a sale with a line', () => {
  it('serves entries from before the line, then the numbers, then entries without one', async () => {
    const { join, passOn } = await soldOut();
    const places = [
      await join('before', null),
      await join('none', undefined),
      await join('nine', numbered(9)),
      await join('two', numbered(2)),
      await join('also-two', numbered(2)),
      await join('nine', numbered(9)),
    ];
    expect(places).toEqual([1, 2, 2, 2, 3, 4]);
    for (const next of ['before', 'two', 'also-two', 'nine', 'none']) expect(await passOn()).toBe(next);
  });

  it('uses a place once, in all spellings of a mailbox', async () => {
    const { join, passOn } = await soldOut();
    await join('ann@shop.example', numbered(1));
    await join('bob', numbered(2));
    expect([await passOn(), await passOn()]).toEqual(['ann@shop.example', 'bob']);
    await join('Ann+2@shop.example', numbered(1));
    expect([await join('eve', numbered(50)), await join('newcomer', { number: 51, last: 51 })]).toEqual([1, 3]);
    await join('none', undefined);
    expect(await join('first', numbered(1))).toBe(5);
  });

  it('keeps the place of a buyer whose reservation was refused', async () => {
    const { join, reserve } = await soldOut();
    await reserve('ann');
    await join('bob', numbered(2));
    expect(await join('ann', numbered(1))).toBe(1);
  });
});

it('a waitlist without a line keeps the order of arrival, also behind an entry from an earlier release', async () => {
  const { join } = await soldOut();
  expect([await join('ann', null), await join('bob', undefined), await join('eve', null)]).toEqual([1, 2, 3]);
});

describe('the export of a waitlist that follows a line', () => {
  let dir: string;
  beforeAll(async () => {
    const { saleId, join, passOn } = await soldOut();
    for (const number of [9, 7, 8]) await join(`buyer-${number}`, numbered(number));
    await passOn();
    await join('buyer-1', numbered(1));
    await passOn();
    await join('buyer-2', numbered(2));
    dir = await harness.exported(saleId);
  }, 30_000);

  it('is verified although lower numbers joined after a higher one was served, and has no file that older verifiers reject', async () => {
    expect(linesOf(dir, 'waitlist.ndjson').map((entry) => entry['arrived'])).toEqual([null, 3, null, 4, null]);
    expect([await harness.findingsOf(dir), linesOf(dir, 'wishes.ndjson')]).toEqual(['', []]);
  });

  it.each<[string, (waitlist: Row[]) => unknown, RegExp]>([
    [
      'a lower number had arrived later',
      (waitlist) => (waitlist[2]!['lineNumber'] = 6),
      /serves wish 2, while wish 3 waited$/,
    ],
    [
      'a lower number had arrived earlier',
      (waitlist) => (waitlist[0]!['lineNumber'] = 6),
      /serves wish 2, while wish 1 waited$/,
    ],
    ['it does not say who had arrived', (waitlist) => (waitlist[1]!['arrived'] = null), /^wish 2 lacks /],
  ])('is rejected if %s', async (_, change, finding) => {
    expect(await harness.findingsOf(harness.forged(({ waitlist }) => void change(waitlist), { from: dir }))).toMatch(
      finding,
    );
  });
});
