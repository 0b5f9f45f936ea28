import { because, fieldError, leftoverSourcesMax, saleStateAt, type Schema } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { InputError } from '../draft/sale-input-schema.js';
import type { Sale, SaleItem } from '../sale.js';
import { unpublished } from '../sale-rows.js';

/*
 * A session sells only its own quota, unless `leftoversFrom` names an earlier session of its activity. These links form a chain, and
 * unsold units move along it to the first session that is still selling and has their SKU.
 */

/** The session that takes the leftovers of this one. */
export const takerOf = (sale: Pick<Sale, 'id'>, sessions: readonly Sale[]): Sale | undefined =>
  sessions.find(({ leftoversFrom, state }) => leftoversFrom === sale.id && state !== 'WITHDRAWN');

/** The sessions whose leftovers can reach this one, the nearest first. Only armed ones count toward the limit, as the others may be skipped. */
function sourcesOf(sale: Sale, sessions: readonly Sale[], armedMax = leftoverSourcesMax): Sale[] {
  const source = sessions.find(({ id, opensAtMs }) => id === sale.leftoversFrom && opensAtMs < sale.opensAtMs);
  return source && armedMax > 0 ? [source, ...sourcesOf(source, sessions, armedMax - Number(source.isCopied))] : [];
}

/** Lets each session take the leftovers of the one that opens before it. */
export const chained = (sessions: readonly Sale[]): Sale[] =>
  sessions
    .toSorted((a, b) => a.opensAtMs - b.opensAtMs)
    .map((sale, at, sorted) => ({ ...sale, leftoversFrom: sorted[at - 1]?.id }));

/** Checks the links to and from a session. @param others the other sessions of its activity */
export function leftoversErrors(sale: Sale, others: readonly Sale[]): InputError[] {
  const taker = takerOf(sale, others);
  const errors =
    taker && taker.opensAtMs <= sale.opensAtMs
      ? [fieldError('/opensAt', because('opens-after-leftovers-taker', { opensAt: isoTime(taker.opensAtMs) }))]
      : [];
  if (sale.leftoversFrom === undefined) return errors;
  const [source] = sourcesOf(sale, others);
  if (!source) return [...errors, fieldError('/leftoversFrom', 'leftovers-need-earlier-session')];
  const rival = takerOf(source, others);
  if (rival)
    errors.push(fieldError('/leftoversFrom', because('leftovers-taken', { opensAt: isoTime(rival.opensAtMs) })));
  // An unapproved source could still change its quotas and prices after the approver has seen them.
  if (sale.state === 'APPROVED' && unpublished.includes(source.state))
    errors.push(fieldError('/leftoversFrom', 'leftovers-source-unapproved'));
  return errors;
}

/** What an approver needs to know about the leftovers that a session can get. Undefined if it takes none. */
export function leftoversView(sale: Sale, sessions: readonly Sale[]): Schema<'Leftovers'> | undefined {
  if (sale.leftoversFrom === undefined) return undefined;
  const sources = sourcesOf(sale, sessions).filter(({ state }) => state !== 'WITHDRAWN');
  const offers = Map.groupBy(
    sources.flatMap(({ items }) => items),
    productKey,
  );
  const items = sale.items.flatMap((item) => {
    const earlier = offers.get(productKey(item));
    if (!earlier) return [];
    const { skuId, title, price } = item;
    const unitsMax = earlier.reduce((sum, { quota }) => sum + quota, 0);
    return [{ skuId, title, unitsMax, earlierPrice: earlier[0]!.price, price }];
  });
  return { saleId: sale.leftoversFrom, items };
}

const productKey = ({ kind, skuId }: SaleItem): string => `${kind} ${skuId}`;

/** The link for the order service, which knows only sessions that were armed. It skips those that ended before that. */
export function armedSourceOf(sale: Sale, sessions: readonly Sale[], nowMs: number): string | undefined {
  const isOver = (source: Sale): boolean => ['ENDED', 'WITHDRAWN'].includes(saleStateAt(source, nowMs));
  return sourcesOf(sale, sessions).find((source) => source.isCopied || !isOver(source))?.id;
}
