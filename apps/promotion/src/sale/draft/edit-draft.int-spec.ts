import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { ResponseOf, SaleAction, SaleView } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { callOf, eventually } from '@floodgate/platform/testing';
import { approver, fromNow, merchant, minuteMs, operator, PromotionFixture } from '../../support/promotion-fixture.js';
import { auditEntriesAbout } from '../../support/audit-entries-about.js';
import { saleInput } from '../../support/sale-samples.js';
import { soundFacts } from '../../support/sound-facts.js';

let at: PromotionFixture;
beforeAll(async () => {
  at = await PromotionFixture.start();
});
afterAll(() => at.service.stop());

const [star, box] = saleInput().items as [SaleView['items'][number], SaleView['items'][number]];
const gift = { ...star, skuId: 'Gift / 10 €', kind: 'voucher' as const };
const ofSale = (saleId: string, actor = merchant) => ({ actor, saleId, nowMs: Date.now() });
const create = (input: unknown) => at.client.request('create-sale', { actor: merchant, input });
const patch = (saleId: string, change: unknown) =>
  at.client.request('update-sale', { ...ofSale(saleId), patch: change, discardImports: true }).then(valueOf);
const preview = (saleId: string, change: unknown) =>
  at.client.request('preview-sale-update', { ...ofSale(saleId), patch: change }).then(valueOf);
const remove = (saleId: string, actor = merchant) =>
  at.client.request('deleteSale', callOf({ actor, path: { id: saleId }, query: { discardImports: true } }));
const shown = async (saleId: string) => valueOf(await at.get(saleId, merchant));
const rejected = async (): Promise<SaleView> =>
  valueOf(await at.move((await at.submitted()).id, 'reject', approver, { reason: 'too dear' }));
/** Simulates imported codes: the replaced order service reports this number of codes by item number. */
const importCodes = (saleId: string, codes: Record<string, number>) =>
  at.facts.set(saleId, (sale) => {
    const pools = Object.entries(codes).map(([number, count]) => ({ itemId: `${saleId}-${number}`, codes: count }));
    return soundFacts(sale, { stock: { ...soundFacts(sale).stock!, codes: pools } });
  });

function valueOf(response: ResponseOf<'get-sale'>): SaleView {
  if (!response.ok) throw new Error(JSON.stringify(response));
  return response.value;
}

describe('an item of a draft', () => {
  it('keeps its id when the items are reordered, and gets the same id when it is removed and added again', async () => {
    const draft = await at.draft({ items: [gift, star, box] });
    const idOf = (sale: SaleView, skuId: string) => sale.items.find((item) => item.skuId === skuId)?.id;
    const ids = [gift, star, box].map(({ skuId }) => idOf(draft, skuId));
    const turned = await patch(draft.id, { items: [box, gift, star] });
    expect(turned.items.map(({ skuId }) => skuId)).toEqual([box, gift, star].map(({ skuId }) => skuId));
    expect([gift, star, box].map(({ skuId }) => idOf(turned, skuId))).toEqual(ids);
    await patch(draft.id, { items: [star] });
    const again = await patch(draft.id, { items: [{ ...box, skuId: 'new' }, star, gift] });
    expect(again.items.map(({ id }) => id)).toEqual([`${draft.id}-4`, ids[1], ids[0]]);
  });

  it('that was stored without a number has an id by its position in the list', async () => {
    const draft = await at.draft();
    await at.service.get(Database).query(
      `UPDATE sale SET items = (SELECT jsonb_agg(item - 'number' ORDER BY place)
           FROM jsonb_array_elements(items) WITH ORDINALITY AS i (item, place)) WHERE id = $1`,
      [draft.id],
    );
    expect((await shown(draft.id)).items).toEqual(draft.items);
    const turned = await patch(draft.id, { items: [box, star] });
    expect(turned.items.map(({ id }) => id)).toEqual([`${draft.id}-2`, `${draft.id}-1`]);
  });

  it('causes a warning about its imported codes if it is removed, in the preview and after the change', async () => {
    const draft = await at.draft({ items: [star, gift, box] });
    importCodes(draft.id, { 2: 120 });
    const warning = {
      check: 'lost-data',
      detail: expect.stringMatching(/Gift \/ 10 € \(row 2\).* 120 imported codes/),
    };
    expect(await preview(draft.id, { items: [star] })).toMatchObject({ items: [{}], warnings: [warning] });
    expect(await shown(draft.id)).toEqual(draft);
    expect((await patch(draft.id, { items: [gift, star] })).warnings).toEqual([]);
    expect((await patch(draft.id, { items: [star] })).warnings).toMatchObject([
      {
        ...warning,
        detail: expect.stringContaining('(row 1)'),
        reason: 'codes-removed',
        params: { row: 1, codes: 120 },
      },
    ]);
  });
});

describe('a sale that a client sends back exactly as it was returned', () => {
  const moves: [string, [SaleAction, typeof operator][]][] = [
    ['DRAFT', []],
    ['SUBMITTED', [['submit', merchant]]],
    [
      'REJECTED',
      [
        ['submit', merchant],
        ['reject', approver],
      ],
    ],
    [
      'APPROVED',
      [
        ['submit', merchant],
        ['approve', approver],
      ],
    ],
    [
      'WITHDRAWN',
      [
        ['submit', merchant],
        ['approve', approver],
        ['withdraw', operator],
      ],
    ],
  ];
  const kinds = {
    'with every field': { items: [gift, box], audience: { accounts: ['ann'] }, latePayment: 'reacquire' as const },
    'with limits of null': { limits: { perAccount: null, perIp: null, attemptsPerMinute: 5 }, audience: null },
  };

  it.each(
    moves.flatMap(([state, steps]) => Object.entries(kinds).map(([kind, fields]) => ({ state, kind, steps, fields }))),
  )('is accepted: $state, $kind', async ({ state, steps, fields }) => {
    const draft = await at.draft({ ...fields, opensAt: fromNow(30 * minuteMs) });
    let last = draft;
    for (const [action, actor] of steps) last = valueOf(await at.move(draft.id, action, actor, { reason: 'because' }));
    await expectAccepted(last, state);
    await expectAccepted(await shown(draft.id), state);
  });

  it('is accepted while it is open, after an operator has added stock, and after its end', async () => {
    const sale = await at.armed({ items: [star, box] });
    await at.service.publisher.publish('stock.changed', {
      saleId: sale.id,
      changeId: sale.id,
      items: [{ itemId: sale.items[0]!.id, stockVersion: 1, quotaBefore: 500, quota: 2 ** 31 - 1 }],
      accountId: 'operator-1',
      reason: 'found more',
      atMs: Date.now(),
    });
    await eventually(async () => expect((await shown(sale.id)).items[0]).toMatchObject({ stockVersion: 1 }));
    for (const [action, state] of [
      ['pause', 'PAUSED'],
      ['resume', 'OPEN'],
      ['close', 'ENDED'],
    ] as const) {
      await at.move(sale.id, action, operator);
      await expectAccepted(await shown(sale.id), state);
    }
  });

  /**
   * Sends a returned sale back in two requests: a new draft gets the same content, and a change is accepted if the sale's state allows
   * changes.
   */
  async function expectAccepted(response: SaleView, state: string): Promise<void> {
    expect(response.state).toBe(state);
    const { title, opensAt, limits, audience, items, latePayment } = response;
    const copied = valueOf(await create(response));
    const sameItems = items.map(({ id: _id, stockVersion: _version, ...item }) => item);
    expect(copied).toMatchObject({ title, opensAt, limits, audience, latePayment, state: 'DRAFT', items: sameItems });
    expect(copied.id).not.toBe(response.id);
    const changed = await at.client.request('preview-sale-update', { ...ofSale(response.id), patch: response });
    expect(changed).toMatchObject(
      state !== 'SUBMITTED' && state !== 'ENDED' && state !== 'WITHDRAWN'
        ? { ok: true, value: { title, opensAt, limits, audience, latePayment, items } }
        : { code: 'INVALID_TRANSITION', extra: { state } },
    );
  }

  it('keeps the mail addresses in its audience if a key sends a patch that may not see them', async () => {
    const { id } = await at.draft({ audience: { accounts: ['ann@shop.example', 'ben'] } });
    const key = { ...merchant, key: { rights: ['manage-sales'], createdBy: merchant.accountId } };
    const accountsAfter = async (audience: object) =>
      valueOf(await at.client.request('update-sale', { ...ofSale(id, key), patch: { audience } })).audience?.accounts;
    expect(await accountsAfter({ accounts: ['ben', 'cleo'], omitted: 1 })).toEqual(['ann@shop.example', 'ben', 'cleo']);
    expect(await accountsAfter({ accounts: ['dan'] })).toEqual(['ann@shop.example', 'dan']);
  });

  it('keeps its imported accounts and codes until the audience is removed, even if it comes from a list that omits the accounts', async () => {
    const { id } = await at.draft({ audience: { accounts: ['ann'] } });
    await at.client.request('add-audience', { actor: merchant, saleId: id, accounts: ['ben', 'cleo'] });
    await at.client.request('add-audience-codes', {
      actor: merchant,
      saleId: id,
      codes: [{ code: 'come-in', uses: 5 }],
    });
    const counts = async () =>
      at.service
        .get(Database)
        .query(
          `SELECT (SELECT count(*)::int FROM audience_member WHERE sale_id = $1) AS accounts,
             (SELECT count(*)::int FROM audience_code WHERE sale_id = $1) AS codes`,
          [id],
        )
        .then(([row]) => row);
    await patch(id, await shown(id));
    const list = await at.client.request(
      'listAdminSales',
      callOf({ actor: merchant, nowMs: 0, query: { limit: 100 } }),
    );
    const listed = list.ok ? list.value.items.find((sale) => sale.id === id) : undefined;
    expect(listed?.audience).toEqual({ accounts: [], omitted: 1 });
    await patch(id, listed);
    expect(await counts()).toEqual({ accounts: 3, codes: 1 });
    await patch(id, { audience: { accounts: ['dan', 'eve'] } });
    expect(await counts()).toEqual({ accounts: 4, codes: 1 });
    const { warnings } = await patch(id, { audience: null });
    expect(warnings).toEqual([
      {
        check: 'lost-data',
        detail: expect.stringContaining('2 accounts and 1 presale codes'),
        reason: 'audience-removed',
        params: { accounts: 2, codes: 1 },
      },
    ]);
    expect(await counts()).toEqual({ accounts: 0, codes: 0 });
  });
});

describe('a rejected sale', () => {
  it('shows the reason, and is a draft again after a change', async () => {
    const { id } = await rejected();
    expect(await shown(id)).toMatchObject({ state: 'REJECTED', rejectionReason: 'too dear' });
    expect(await preview(id, {})).toMatchObject({ state: 'DRAFT' });
    expect(await patch(id, { title: 'Cheaper' })).toMatchObject({
      state: 'DRAFT',
      title: 'Cheaper',
      submittedBy: null,
      rejectionReason: 'too dear',
    });
    expect(await at.move(id, 'submit', merchant)).toMatchObject({
      value: { state: 'SUBMITTED', rejectionReason: null },
    });
    const { version: seenVersion } = await shown(id);
    expect(await at.move(id, 'approve', approver, { seenVersion })).toMatchObject({ ok: true });
  });

  it('is a draft again when accounts are added to its audience', async () => {
    const { id } = await rejected();
    const added = await at.client.request('add-audience', { actor: merchant, saleId: id, accounts: ['ann'] });
    expect(added).toMatchObject({ ok: true });
    expect(await shown(id)).toMatchObject({ state: 'DRAFT', submittedBy: null });
  });
});

describe('a submission', () => {
  it('returns warnings that name the items by SKU and row', async () => {
    const items = [
      star,
      { ...gift, price: { amount: 2_000, currency: 'GBP' } },
      { ...box, price: { amount: 0, currency: 'GBP' } },
    ];
    const draft = await at.draft({
      items,
      opensAt: fromNow(365 * 24 * 60 * minuteMs),
      closesAt: fromNow(366 * 24 * 60 * minuteMs),
    });
    expect(await at.move(draft.id, 'submit', merchant)).toMatchObject({
      ok: true,
      value: {
        state: 'SUBMITTED',
        warnings: [
          { check: 'window', detail: expect.stringContaining('Opens in 365 days') },
          { check: 'prices', detail: expect.stringContaining('Gift / 10 € (row 2: 20.00 GBP instead of 4.25 GBP)') },
          { check: 'codes', detail: expect.stringContaining('Gift / 10 € (row 2') },
        ],
      },
    });
    expect(await shown(draft.id)).not.toHaveProperty('warnings');
  });

  it('returns no warnings if the sale could be armed, even with free items', async () => {
    const draft = await at.draft({ items: [{ ...star, price: { amount: 0, currency: 'GBP' } }] });
    expect(await at.move(draft.id, 'submit', merchant)).toMatchObject({ value: { warnings: [] } });
  });
});

describe('a deletion', () => {
  it('removes a draft or a rejected sale with its audience, and is recorded in the audit log', async () => {
    const draft = await at.draft({ audience: { accounts: ['ann'] } });
    await at.client.request('add-audience-codes', {
      actor: merchant,
      saleId: draft.id,
      codes: [{ code: 'come-in', uses: 5 }],
    });
    for (const { id, state } of [draft, await rejected()]) {
      expect(await remove(id)).toEqual({ ok: true, value: null });
      expect(await at.get(id)).toMatchObject({ code: 'NOT_FOUND' });
      expect(await remove(id)).toMatchObject({ code: 'NOT_FOUND' });
      const database = at.service.get(Database);
      expect((await auditEntriesAbout(at.service, id)).at(-1)).toMatchObject({
        accountId: 'merchant-1',
        action: 'delete',
        before: { state, title: draft.title },
      });
      const left = 'SELECT sale_id FROM audience_member UNION ALL SELECT sale_id FROM audience_code';
      expect(await database.query(`SELECT FROM (${left}) AS left_rows WHERE sale_id = $1`, [id])).toEqual([]);
    }
  });

  it('is refused for submitted and approved sales, and for other accounts', async () => {
    const submitted = await at.submitted({ opensAt: fromNow(30 * minuteMs) });
    expect(await remove(submitted.id)).toMatchObject({ code: 'INVALID_TRANSITION', extra: { state: 'SUBMITTED' } });
    await at.move(submitted.id, 'approve', approver);
    expect(await remove(submitted.id)).toMatchObject({ code: 'INVALID_TRANSITION', extra: { state: 'APPROVED' } });
    await at.move(submitted.id, 'withdraw', operator);
    expect(await remove(submitted.id)).toMatchObject({ code: 'INVALID_TRANSITION', extra: { state: 'WITHDRAWN' } });
    const draft = await at.draft();
    expect(await remove(draft.id, { accountId: 'merchant-2', roles: ['merchant'] })).toMatchObject({
      code: 'NOT_FOUND',
    });
    expect(await remove(draft.id, operator)).toMatchObject({ code: 'FORBIDDEN' });
    expect(await shown(draft.id)).toEqual(draft);
  });
});
