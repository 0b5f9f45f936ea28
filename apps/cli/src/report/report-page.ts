import {
  amountText,
  moneyText,
  overviewSentence,
  type SaleOverview,
  type AuditView,
  type ReportView,
  type SaleView,
  type View,
  type TaxRow,
} from '@floodgate/contracts';
import escapeHtml from 'escape-html';
import { refundsText } from '../audit/refunds-text.js';
import { rateText } from '../orders/tax-pairs.js';
import type { Raffle } from '../raffle/raffle-text.js';
import { bars, lines, type Bar, type ChartSeries } from './charts.js';
import { releaseCounts, stages } from './report-funnel.js';
import { saleMoneyPairs } from './report-money.js';
import { style } from './report-style.js';
import { adviceLines, itemHeads, itemRows, resultRows } from './result-text.js';
import type { BuyerResponses } from './buyer-responses.js';

/** The gateway's responses that the report shows. */
export interface ReportParts {
  readonly sale: SaleView;
  readonly report: ReportView;
  readonly result: View.Schema<'SaleResult'>;
  readonly audit: AuditView;
  readonly overview?: SaleOverview | undefined;
  readonly raffle?: Raffle | undefined;
  /** The responses to the buyers, if the scenario saved them. */
  readonly responses?: BuyerResponses | null;
}

const curves = [
  ['reserved', 'a'],
  ['ordered', 'b'],
  ['paid', 'c'],
  ['released', 'd'],
] as const;
/** The most items on the page, so that it stays readable. The audit has all items. */
const itemsMax = 200;
/** Further bars are collapsed. */
const barsMax = 12;

/** One HTML file without scripts, fonts or other files. */
export function reportPage(parts: ReportParts): string {
  const { sale, report, result, audit, raffle, responses = null } = parts;
  const count = (name: string): number => report.funnel[name] ?? 0;
  return `<!doctype html><html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'"><title>${escapeHtml(sale.title)}</title><style>${style}</style></head><body>
<header><h1>${escapeHtml(sale.title)}</h1><p>${escapeHtml(sale.id)} · ${escapeHtml(sale.state)} · ${clock(sale.opensAt)} to ${clock(sale.endedAt ?? sale.closesAt)} UTC</p></header>
<section class="tiles"><div class="tile verdict ${audit.verdict}"><b data-figure="verdict">${audit.verdict}</b><span>audit</span></div>
${tile('sold', sum(audit, 'sold'), 'units sold')}${tile('available', sum(audit, 'available'), 'units left')}${tile('paid', count('paid'), 'orders paid')}<div class="tile"><b data-figure="amount">${escapeHtml(moneyText(result.money.kept))}</b><span>net revenue</span></div></section>
${resultCards(parts)}
${card(
  'Funnel',
  `<p>From reservation to payment.</p>${bars(
    'Funnel',
    stages.map((name) => ({ label: name, value: count(name), kind: name === 'released' ? 'd' : 'a' })),
  )}`,
)}
${responses === null ? '' : card('Refused, by reason', refused(responses))}
${card('Per second', perSecond(report))}
${raffle ? '' : card('Sold out', soldOut(sale, report))}
${card(
  'How long it took',
  `<p>Based on the orders placed.</p>${bars(
    'Latencies',
    Object.entries(report.percentiles).map(([name, ms]) => ({
      label: name.replace(/ ms$/, ''),
      value: ms,
      shown: ms < 10_000 ? `${ms} ms` : `${(ms / 1_000).toFixed(1)} s`,
      kind: 'b',
    })),
  )}`,
)}
${card(
  'Released, by reason',
  bars(
    'Released by reason',
    releaseCounts(report).map(([label, value]) => ({ label, value, kind: 'd' })),
  ),
)}
${report.tax ? card('Tax', taxTable(report.tax, report.amount.currency)) : ''}
${card('Audit', auditTable(sale, audit))}
<footer>As of ${clock(audit.asOf)} UTC. One buyer can make several attempts.${responses === null ? '' : ' Refusals by reason were counted by the client.'}</footer></body></html>
`;
}

function resultCards({ sale, report, result, raffle, overview }: ReportParts): string {
  const cells = (tag: 'th' | 'td', texts: readonly (string | number)[]): string =>
    texts.map((text) => `<${tag}>${escapeHtml(String(text))}</${tag}>`).join('');
  const table = (rows: readonly (readonly (string | number)[])[], head = ''): string =>
    `<div class="scroll"><table>${head}${rows.map((row) => `<tr>${cells('th', row.slice(0, 1))}${cells('td', row.slice(1))}</tr>`).join('')}</table></div>`;
  const advice = adviceLines(sale, result).map((line) => `<p>${escapeHtml(line)}</p>`);
  const head = `<tr>${cells('th', itemHeads(raffle, overview))}</tr>`;
  const items = itemRows(sale, result, itemsMax, raffle, overview);
  const later = items.slice(barsMax);
  const rest =
    later.length > 0 ? `<details><summary>Show ${later.length} more</summary>${table(later, head)}</details>` : '';
  return [
    overview ? card('Status', `<p>${escapeHtml(overviewSentence(overview))}</p>`) : '',
    advice.length > 0 ? card('For next time', advice.join('')) : '',
    card('Revenue and demand', table([...saleMoneyPairs(report, result), ...resultRows(result, raffle, overview)])),
    card('Sales by item', table(items.slice(0, barsMax), head) + rest),
  ].join('');
}

function refused({ accepted, refused: codes }: BuyerResponses): string {
  const rows = Object.entries(codes).toSorted(([, a], [, b]) => b - a);
  const all = rows.reduce((total, [, count]) => total + count, 0);
  const figure = (name: string, value: number): string => `<b data-figure="${escapeHtml(name)}">${value}</b>`;
  return `<p>Of ${figure('attempts', accepted + all)} attempts, ${figure('accepted', accepted)} were accepted and ${figure('refused', all)} refused, counted by idempotency key.</p>${bars(
    'Refused by reason',
    rows.map(([label, value]) => ({ label, value, kind: 'd' })),
  )}`;
}

function perSecond({ startedAt, perSecond: rows }: ReportView): string {
  if (startedAt === null) return '<p>No reservations.</p>';
  const last = Math.max(1, ...rows.map(({ second }) => second));
  const drawn = lines(
    'Activity per second',
    curves.map(([name, kind]) => ({ name, kind, points: rows.map((row) => [row.second, row[name]] as const) })),
    last,
  );
  return `<p>Up to ten minutes of reservations, starting at ${clock(startedAt)} UTC.</p>${drawn}`;
}

function soldOut(sale: SaleView, report: ReportView): string {
  const begun = Math.min(
    Date.parse(report.startedAt ?? sale.opensAt),
    ...report.items.flatMap(({ soldOutAt }) => (soldOutAt === null ? [] : [Date.parse(soldOutAt)])),
  );
  const gone = report.items
    .flatMap(({ itemId, soldOutAt }) =>
      soldOutAt === null ? [] : [{ label: titleOf(sale, itemId), value: (Date.parse(soldOutAt) - begun) / 1_000 }],
    )
    .toSorted((one, other) => one.value - other.value);
  const row = ({ label, value }: Bar): Bar => ({ label, value, shown: `${value.toFixed(1)} s`, kind: 'c' });
  const says = `<p><b data-figure="soldOutItems">${gone.length}</b> of <b data-figure="items">${report.items.length}</b> items sold out at least once. Times run from the first reservation to the first sell-out.</p>`;
  if (gone.length === 0) return says;
  const last = Math.ceil(gone.at(-1)!.value);
  const curve: ChartSeries = {
    name: 'items sold out so far',
    kind: 'c',
    points: Array.from(
      { length: last + 1 },
      (_, second) => [second, gone.filter(({ value }) => value <= second).length] as const,
    ),
  };
  const few = gone.length <= barsMax;
  const rest = few
    ? ''
    : `<details><summary>Show ${Math.min(gone.length, itemsMax) - barsMax} more</summary>${bars('Time to sell out, remaining items', gone.slice(barsMax, itemsMax).map(row))}</details>`;
  return `${says}${few ? '' : lines('Items sold out so far', [curve], last)}${bars('Time to sell out, fastest items', gone.slice(0, barsMax).map(row))}${rest}`;
}

function taxTable(tax: readonly TaxRow[], currency: string): string {
  const heads = ['net', 'tax', 'gross'] as const;
  const rows = tax.flatMap((row) =>
    (['charged', 'refunded', 'kept'] as const).map((part) => {
      const cells = heads.map((head) => `<td>${amountText({ amount: row[part][head], currency })}</td>`);
      return `<tr><th>${row.rate === null ? 'no rate' : escapeHtml(rateText(row))}, ${part}</th>${cells.join('')}</tr>`;
    }),
  );
  const head = `<tr><th>rate</th>${heads.map((name) => `<th>${name}</th>`).join('')}</tr>`;
  return `<p>All paid orders, in ${escapeHtml(currency)}.</p><div class="scroll"><table>${head}${rows.join('')}</table></div>`;
}

function auditTable(sale: SaleView, audit: AuditView): string {
  const heads = ['quota', 'available', 'held', 'sold', 'burned'] as const;
  const row = (name: string, cells: readonly number[], figure: string): string =>
    `<tr><th>${escapeHtml(name)}</th>${cells.map((cell, index) => `<td data-figure="${escapeHtml(figure)}.${heads[index]!}">${cell}</td>`).join('')}</tr>`;
  const items = audit.items
    .toSorted((one, other) => other.sold - one.sold)
    .slice(0, itemsMax)
    .map((item) =>
      row(
        titleOf(sale, item.itemId),
        heads.map((head) => item[head]),
        item.itemId,
      ),
    );
  const head = `<tr><th>item</th>${heads.map((name) => `<th>${name}</th>`).join('')}</tr>`;
  const table = (rows: readonly string[]): string => `<div class="scroll"><table>${head}${rows.join('')}</table></div>`;
  const all = row(
    `all ${audit.items.length}`,
    heads.map((name) => sum(audit, name)),
    'all',
  );
  const rest =
    items.length > barsMax
      ? `<details><summary>${items.length === audit.items.length ? 'Show the rest' : `Show ${items.length - barsMax} more`}</summary>${table(items.slice(barsMax))}</details>`
      : '';
  const checks = (['oversold', 'lost', 'duplicated', 'unexplained', 'settling'] as const).map(
    (name) => `<li>${name} <b data-figure="${name}">${audit[name]}</b></li>`,
  );
  return `<ul class="checks">${checks.join('')}<li>payments captured <b data-figure="captured">${audit.payments.captured}</b>, refunded <b data-figure="refunded">${refundsText(audit)}</b></li><li>Redis <b>${audit.redisEqualsPostgres ? 'equals' : 'differs from'}</b> Postgres</li></ul>
${audit.findings?.length ? `<ul class="findings">${audit.findings.map((finding) => `<li>${escapeHtml(finding)}</li>`).join('')}</ul>` : ''}<p>Units by status, best sellers first.</p>${table([all, ...items.slice(0, barsMax)])}${rest}`;
}

const sum = (audit: AuditView, name: 'quota' | 'available' | 'held' | 'sold' | 'burned'): number =>
  audit.items.reduce((total, item) => total + item[name], 0);
const titleOf = (sale: SaleView, itemId: string): string => sale.items.find(({ id }) => id === itemId)?.title ?? itemId;
const clock = (iso: string): string => escapeHtml(iso.replace(/^([\d-]+)T([\d:]+).*$/, '$1 $2'));
const tile = (figure: string, value: number, label: string): string =>
  `<div class="tile"><b data-figure="${figure}">${value}</b><span>${label}</span></div>`;
const card = (title: string, content: string): string => `<section class="card"><h2>${title}</h2>${content}</section>`;
