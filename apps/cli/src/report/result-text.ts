import { isRaffle, type SaleOverview, type SaleView, type View } from '@floodgate/contracts';
import { counted } from '../output/plain-text.js';
import { raffleRows, type Raffle } from '../raffle/raffle-text.js';

type Result = View.Schema<'SaleResult'>;
type Advice = View.Schema<'ResultAdvice'>;
type Row = [name: string, value: string | number | undefined];

const seconds = (ms: number): string => `${Math.max(1, Math.ceil(ms / 1_000))} s`;
const entries = (count: number): string => (count === 1 ? '1 entry' : `${count} entries`);

const sentences: Record<Advice['kind'], (count: number, item: string, time: string, waiting: number) => string> = {
  'all-sold-out': (count, _, time) =>
    `Everything sold out in ${time}${count > 0 ? `, and ${counted(count, 'attempt')} to buy failed for lack of stock` : ''}. Offer more units, or try a smaller discount.`,
  'item-sold-out': (count, item, time, waiting) =>
    waiting > 0
      ? `${item} sold out with ${counted(waiting, 'buyer')} still waiting. Stock more next time.`
      : `${item} sold out in ${time}${count > 0 ? `, with ${counted(count, 'more attempt')} to buy it` : ''}. Stock more next time.`,
  unpaid: (count) =>
    `${counted(count, 'reservation')} expired without payment. Review the payment window, or limit unpaid reservations per buyer.`,
  unsold: (count, item) =>
    `${counted(count, 'unit')} did not sell.${item && ` ${item} has the most left.`} Offer fewer units, lower the price, or share the link earlier.`,
  limit: (count) => `${counted(count, 'attempt')} hit a purchase limit. A higher limit could sell the remaining units.`,
  'not-invited': (count) =>
    `${counted(count, 'attempt')} came from uninvited buyers. Invite more people, or open the sale to everyone.`,
  busy: (count) =>
    `${counted(count, 'attempt')} came while the platform was busy or unavailable. Tell your platform team how many buyers you expect.`,
};

const obstacleSentences: Partial<Record<string, (count: number, item: string) => string>> = {
  'winners-did-not-pay': (count, item) =>
    `Winners of ${item} did not pay, and the sale ended with ${counted(count, 'buyer')} still waiting. Run the sale or its waitlist for longer.`,
  'queue-not-served': (count, item) =>
    `${item} had units left with ${counted(count, 'buyer')} still waiting. They were skipped, their carts could not be filled, or selling stopped before their turn.`,
  'codes-missing': (count, item) =>
    `${item} ran out of codes, so ${counted(count, 'paid order')} had to be refunded. Import a code for every unit before the sale opens.`,
  'entries-not-reached': (count, item) =>
    `${item} had units left with ${entries(count)} still waiting. End the raffle later, or give winners less time to pay.`,
  'restock-unsold': (count, item) =>
    `${item} sold out, but ${counted(count, 'unit')} went unsold after the restock. Offer all units from the start, or announce the restock.`,
};

const raffleSentences: Partial<typeof sentences> = {
  'item-sold-out': (count, item) => `${item} sold out, and ${entries(count)} missed out. Stock more next time.`,
};

/** The name of each item by its id, with the SKU, which tells variants apart. */
const namesOf = ({ items }: SaleView): Map<string, string> =>
  new Map(items.map(({ id, title, skuId }) => [id, skuId && skuId !== title ? `${title} (${skuId})` : title]));

/** What to do next time. Empty unless the sale has ended. */
export function adviceLines(sale: SaleView, { advice, obstacles = [] }: Result): string[] {
  if (sale.state !== 'ENDED') return [];
  const names = namesOf(sale);
  const nameOf = (itemId: string): string => names.get(itemId) ?? itemId;
  const texts = isRaffle(sale) ? { ...sentences, ...raffleSentences } : sentences;
  return [
    ...obstacles.flatMap(({ kind, count, itemId }) => obstacleSentences[kind]?.(count, nameOf(itemId)) ?? []),
    ...advice.map(({ kind, count, itemId = '', afterMs = 0, waiting = 0 }) =>
      texts[kind](count, nameOf(itemId), seconds(afterMs), waiting),
    ),
  ];
}

/** The demand, as names and values. The demand of a raffle is its entries. */
export function resultRows(result: Result, raffle?: Raffle, overview?: SaleOverview): [string, string][] {
  const rows: Row[] = raffle ? raffleRows(raffle) : demandRows(result, overview);
  return rows.flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]]));
}

/** Buyers who queue make no attempts. */
function demandRows(result: Result, overview?: SaleOverview): Row[] {
  if (!overview?.total.entered) return attemptRows(result);
  const { entered, waiting } = overview.total;
  return [
    ...(result.attempts?.total ? attemptRows(result) : []),
    ['entered the queue', entered],
    ['still waiting', waiting],
  ];
}

/** The overview's figures that the other columns lack. */
function headsOf(raffle?: Raffle, overview?: SaleOverview): (keyof SaleOverview['total'])[] {
  if (!overview) return [];
  if (raffle) return ['waiting', 'expired'];
  return overview.total.entered > 0 ? ['entered', 'waiting', 'expired'] : ['expired'];
}

function attemptRows({ attempts, waited }: Result): Row[] {
  const note = attempts?.sinceOpening === false ? ' (recording began after the opening)' : '';
  return [
    ['attempts to buy', attempts ? `${attempts.total}${note}` : 'not recorded when this sale ran'],
    ['buyers in the waiting line', waited],
    ['attempts turned away', attempts?.refused],
    ...(attempts?.reasons ?? []).map(({ reason, count }): Row => [`turned away: ${reason}`, count]),
    ...(attempts?.limits ?? []).map(({ limit, count }): Row => [`at the limit: ${limit}`, count]),
  ];
}

export const itemHeads = (raffle?: Raffle, overview?: SaleOverview): string[] => [
  ...['item', 'sold', 'units', 'left'],
  ...headsOf(raffle, overview),
  ...(raffle ? ['entries', 'last number'] : ['sold out after', 'missed attempts']),
  'reserved',
  'written off',
  'passed on',
];

/** The cells under {@link itemHeads}, for the items of which most was sold. */
export function itemRows(
  sale: SaleView,
  { items, attempts }: Result,
  rowsMax: number,
  raffle?: Raffle,
  overview?: SaleOverview,
): (string | number)[][] {
  const names = namesOf(sale);
  const drawn = new Map(raffle?.items.map((item) => [item.itemId, item]));
  const figures = new Map(overview?.items.map((item) => [item.itemId, item]));
  return items
    .toSorted((a, b) => b.sold - a.sold)
    .slice(0, rowsMax)
    .map(({ itemId, sold, units, left, held = 0, writtenOff = 0, passedOn = 0, soldOutAfterMs: ms, missed }) => [
      ...[names.get(itemId) ?? itemId, sold, units, left],
      ...headsOf(raffle, overview).map((head) => figures.get(itemId)?.[head] ?? 0),
      ...(raffle
        ? [drawn.get(itemId)?.entries ?? 0, drawn.get(itemId)?.lastNumber ?? '-']
        : [ms === null ? '-' : seconds(ms), attempts ? missed : '-']),
      held,
      writtenOff,
      passedOn,
    ]);
}
