import { crowdReasons, isRaffle, moneyText, type SaleView } from '@floodgate/contracts';
import { command, type Call, type Command, type Result } from '../command/command.js';
import { integer, limitOption, saleId } from '../command/options.js';
import { rolesOf } from '../command/roles.js';
import { usageFailure } from '../failure.js';
import { pagedTable } from '../output/list.js';
import { pairs, table } from '../output/table.js';
import { checkWarnings } from '../output/warnings.js';
import { armSale, armSeconds } from './arm-sale.js';

const modeOf = (sale: Pick<SaleView, 'mode'>): string => (isRaffle(sale) ? 'raffle' : 'race');

export const saleCommands: readonly Command[] = [
  command({
    name: 'sale list',
    about: 'sales, newest first',
    operation: 'listAdminSales',
    options: [limitOption],
    run: (call) =>
      pagedTable(call, 'listAdminSales', {}, [
        { head: 'id', cell: (sale) => sale.id },
        { head: 'state', cell: (sale) => sale.state },
        { head: 'title', cell: (sale) => sale.title, widthMax: 40 },
        { head: 'merchant', cell: (sale) => sale.merchantId, widthMax: 24 },
        { head: 'opens', cell: (sale) => sale.opensAt },
        { head: 'closes', cell: (sale) => sale.endedAt ?? sale.closesAt },
        { head: 'mode', cell: modeOf },
        { head: 'not armed because', cell: (sale) => sale.armError },
      ]),
  }),
  command({
    name: 'sale show',
    about: 'one sale, its items, and the results of the preflight checks',
    operation: 'getAdminSale',
    parameters: [saleId],
    options: [
      {
        flags: '--visitors <n>',
        about: 'the expected crowd: also estimate how long its logins and payments will take',
        parse: integer('--visitors', 1, 100_000_000),
      },
    ],
    run: show,
  }),
  command({
    name: 'sale reminders',
    about: 'how many buyers wait for a mail before the opening, and how many got it',
    operation: 'getSaleReminders',
    parameters: [saleId],
    async run({ gateway, args: [id] }) {
      const value = await gateway.call('getSaleReminders', { path: { id } });
      const { available, ...counts } = value;
      const hint = available ? [] : ['this platform sends no reminders: notification needs BUYER_MAIL and PUBLIC_URL'];
      return { value, lines: [...pairs(Object.entries(counts)), ...hint] };
    },
  }),
  command({
    name: 'sale copy',
    about: 'make a draft with the same items, limits, texts and pictures, at another time',
    operation: 'copySale',
    asMerchantOfSale: true,
    parameters: [saleId],
    options: [
      { flags: '--opens <time>', about: 'such as 2026-11-27T10:00:00+01:00', required: true },
      { flags: '--closes <time>', about: 'in the same form', required: true },
      { flags: '--entries-close <time>', about: 'of a raffle; without it, this time moves with the opening' },
      { flags: '--units-left', about: 'start from the units that the sale has left, not from the planned ones' },
    ],
    async run({ gateway, options, args: [id] }) {
      const body = { opensAt: options.opens, closesAt: options.closes, entriesCloseAt: options.entriesClose };
      const sale = await gateway.call('copySale', {
        path: { id },
        body: options.unitsLeft ? { ...body, units: 'left' } : body,
      });
      const warnings = (sale.warnings ?? []).map(({ detail }) => detail);
      return { value: sale, lines: [`${sale.id} is a draft that opens at ${sale.opensAt}`, ...warnings] };
    },
  }),
  command({
    name: 'sale waves',
    about: 'release the units of an item in parts, at planned times; the quota becomes their sum',
    operation: 'updateSale',
    asMerchantOfSale: true,
    parameters: [
      saleId,
      { name: 'sku', about: 'the item' },
      { name: 'waves', about: 'such as 2026-11-27T10:00:00Z=40,2026-11-27T12:00:00Z=60' },
    ],
    async run({ gateway, args: [id, sku, text] }) {
      const waves = text.split(',').map((wave) => {
        const [, at, units] = /^([^=]+)=(\d{1,10})$/.exec(wave) ?? [];
        if (at === undefined) throw usageFailure(`${JSON.stringify(wave)} is no wave: write TIME=UNITS`);
        return { at, units: Number(units) };
      });
      const before = await gateway.call('getAdminSale', { path: { id } });
      if (!before.items.some(({ skuId }) => skuId === sku)) throw usageFailure(`${id} has no item with the SKU ${sku}`);
      const items = before.items.map((item) => (item.skuId === sku ? { ...item, quota: undefined, waves } : item));
      const sale = await gateway.call('updateSale', { path: { id }, body: { items } });
      return { value: sale, lines: waveLines(sale) };
    },
  }),
  command({
    name: 'sale arm',
    about: 'approve a submitted sale if necessary, and wait until it is armed',
    details: [
      'Exit code 1 if the sale cannot be armed, with the reason. A sale is armed ten minutes before it opens. Before that, the command prints the checks that would prevent it (exit code 1), or that none does.',
    ],
    operation: 'approveSale',
    roleNote: `Only to wait for an approved sale: ${rolesOf('getPreflight')}.`,
    parameters: [saleId],
    options: [armSeconds],
    run: armSale,
  }),
  command({
    name: 'sale pause',
    about: 'stop selling, at every gateway within a second; orders stay payable',
    operation: 'pauseSale',
    parameters: [saleId],
    run: (call) => move('pauseSale', call),
  }),
  command({
    name: 'sale resume',
    about: 'continue selling after a pause',
    operation: 'resumeSale',
    roleNote: 'A merchant cannot end the pause of an operator.',
    parameters: [saleId],
    run: (call) => move('resumeSale', call),
  }),
  command({
    name: 'sale close',
    about: 'end a sale before its time; orders stay payable',
    operation: 'closeSale',
    roleNote: 'A merchant must be allowed to publish alone.',
    parameters: [saleId],
    confirm: ([id]) => `End the sale ${id} for good?`,
    run: (call) => move('closeSale', call),
  }),
];

async function show({
  gateway,
  args: [id],
  options: { visitors },
}: Call<readonly [string], { visitors?: number | undefined }>): Promise<Result> {
  const [sale, preflight] = await Promise.all([
    gateway.call('getAdminSale', { path: { id } }),
    gateway.call('getPreflight', { path: { id }, query: visitors === undefined ? {} : { visitors } }),
  ]);
  const failing = preflight.rows.filter(({ ok }) => !ok);
  return {
    value: { ...sale, preflight },
    lines: [
      ...saleLines(sale),
      '',
      ...table(
        [
          { head: 'item', cell: (item) => item.id },
          { head: 'sku', cell: (item) => item.skuId },
          { head: 'title', cell: (item) => item.title, widthMax: 40 },
          { head: 'kind', cell: (item) => item.kind },
          { head: 'price', cell: (item) => moneyText(item.price) },
          { head: 'quota', cell: (item) => item.quota },
          { head: 'per account', cell: (item) => item.perAccount },
          // Released scripts read this table, so only sales with such a limit have the column.
          ...(sale.items.some((item) => item.productLimit)
            ? [{ head: 'product limit', cell: (item: (typeof sale.items)[number]) => item.productLimit }]
            : []),
        ],
        sale.items,
      ),
      '',
      ...(sale.items.some(({ waves }) => waves) ? [...waveLines(sale), ''] : []),
      ...(failing.length === 0
        ? ['every check before arming passes']
        : table(
            [
              { head: 'check that fails', cell: (row) => row.check },
              { head: 'because', cell: (row) => row.detail, widthMax: 200 },
            ],
            failing,
          )),
      ...preflight.rows
        .filter(({ check, warning }) => check in crowdReasons && !warning)
        .map(({ check, detail }) => `${check}: ${detail}`),
      ...checkWarnings(preflight),
    ],
  };
}

const waveLines = ({ items }: SaleView): string[] =>
  table(
    [
      { head: 'item', cell: (wave) => wave.id },
      { head: 'wave', cell: (wave) => wave.number },
      { head: 'comes at', cell: (wave) => wave.at },
      { head: 'units', cell: (wave) => wave.units },
    ],
    items.flatMap(({ id, waves = [] }) => waves.map((wave, index) => ({ id, number: index + 1, ...wave }))),
  );

async function move(
  name: 'pauseSale' | 'resumeSale' | 'closeSale',
  { gateway, args: [id] }: Call<readonly [string]>,
): Promise<Result> {
  const sale = await gateway.call(name, { path: { id } });
  return { value: sale, lines: [`${sale.id} is ${sale.state}`] };
}

const saleLines = (sale: SaleView): string[] =>
  pairs([
    ['sale', sale.id],
    ['title', sale.title],
    ['state', sale.state],
    ['paused by', sale.pausedBy ?? null],
    ['not armed because', sale.armError],
    ['rejected because', sale.rejectionReason],
    ['merchant', sale.merchantId],
    ['mode', modeOf(sale)],
    ['opens', sale.opensAt],
    ...(sale.entriesCloseAt ? [['entries close', sale.entriesCloseAt] as const] : []),
    ['closes', sale.endedAt ?? sale.closesAt],
    ['seconds to pay', sale.paymentWindowSeconds],
    ...(sale.shipping ? [['shipping', shippingText(sale.shipping)] as const] : []),
    ['per account', sale.limits.perAccount],
    ['per address', sale.limits.perIp],
    ['unpaid reservations', sale.limits.unpaidReservations],
    ['attempts a minute', sale.limits.attemptsPerMinute],
    ['of all accounts', sale.limits.totalAttemptsPerMinute],
    ['challenge', sale.challenge],
    ['audience', sale.audience === null ? 'everybody' : 'a list'],
    ['submitted by', sale.submittedBy],
    ['approved by', sale.approvedBy],
    ['version', sale.version],
    ...(sale.purgedAt ? [['records deleted', sale.purgedAt] as const] : []),
  ]);

const shippingText = ({ fee, freeFrom, countries }: NonNullable<SaleView['shipping']>): string =>
  `${moneyText(fee)}${freeFrom ? `, free from ${moneyText(freeFrom)}` : ''}, to ${countries?.join(' ') ?? 'all countries'}`;
