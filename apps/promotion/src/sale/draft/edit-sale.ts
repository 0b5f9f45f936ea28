import {
  accept,
  apiName,
  authorOf,
  because,
  isRehearsal,
  merchantOf,
  namesOf,
  refuse,
  saleStateAt,
  saleTerms,
  type Actor,
  type Outcome,
  type Refusal,
  type SaleState,
} from '@floodgate/contracts';
import { changeSale } from '../change/change-sale.js';
import type { Sale } from '../sale.js';
import { isOwner } from '../sale-transitions.js';
import { hasRunningWaitlist } from '../selling/selling.js';
import { withFormerTitles } from '../variants.js';
import { completePatch } from './complete-patch.js';
import { keepHiddenAudience } from './hidden-audience.js';
import { numberItems } from './item-numbers.js';
import { patchedContent } from './sale-input.js';

/** The states in which a merchant may change a sale: it was never approved, and is not waiting for an approver. */
const editableStates: readonly SaleState[] = ['DRAFT', 'REJECTED'];

/** The states after the approval in which a sale can still change. */
const runningStates: readonly SaleState[] = ['APPROVED', 'ARMED', 'OPEN', 'PAUSED'];

export const notFound = (): Refusal => refuse('NOT_FOUND', 'sale-not-found');

/**
 * Returns the fields that a merchant's patch changes. A rejected sale becomes a draft again; for an approved one see {@link changeSale}.
 * Refuses with `NOT_FOUND`, `INVALID_TRANSITION` and `state`, or `INVALID_REQUEST` and `errors`.
 */
export function editSale(sale: Sale, given: unknown, actor: Actor, nowMs: number): Outcome<Partial<Sale>> {
  const patch = completePatch(keepHiddenAudience(given, sale, actor), sale);
  if (isRunningFor(sale, actor, nowMs) || changesWaitlist(sale, patch, actor, nowMs))
    return changeSale(sale, patch, actor, nowMs);
  const editable = checkEditor(sale, actor, nowMs);
  if (!editable.ok) return editable;
  const content = patchedContent(sale, patch, merchantOf(actor));
  if (!content.ok) return content;
  const { audience } = content.value;
  const { items, formerItems } = numberItems(content.value.items, sale);
  const before = new Map(sale.items.map((item) => [item.skuId, item]));
  return accept({
    ...content.value,
    items: items.map((item) => withFormerTitles(item, before.get(item.skuId))),
    formerItems,
    audience: audience && { ...audience, byCode: sale.audience?.byCode ?? false },
    state: 'DRAFT',
    submittedBy: null,
    editedBy: authorOf(actor),
  });
}

/** Refuses a change with `INVALID_TRANSITION` and `state` if the sale has changed since the actor has seen it. */
export function ifSeen<T>(change: Outcome<T>, sale: Sale, seenVersion: number | undefined, nowMs: number): Outcome<T> {
  if (!change.ok || seenVersion === undefined || seenVersion === sale.version) return change;
  const cause = because('sale-changed', { version: sale.version, seenVersion });
  return refuse('INVALID_TRANSITION', cause, { state: saleStateAt(sale, nowMs) });
}

/** Whether the sale is approved and not over, so that its merchant can change a part of it. */
export const isRunningFor = (sale: Sale, actor: Actor, nowMs: number): boolean =>
  isOwner(sale, actor) && !isRehearsal(sale.id) && runningStates.includes(saleStateAt(sale, nowMs));

const waitlistFields = namesOf(saleTerms)
  .filter((name) => saleTerms[name].change.ENDED !== 'refused')
  .map(apiName);

/** Whether the patch is for a closed sale, and names a term that can change while its waitlist runs. */
const changesWaitlist = (sale: Sale, patch: unknown, actor: Actor, nowMs: number): boolean =>
  isOwner(sale, actor) && hasRunningWaitlist(sale, nowMs) && waitlistFields.some((field) => field in Object(patch));

/** Whether this account may change or delete the sale now. Refuses with `NOT_FOUND`, or with `INVALID_TRANSITION` and `state`. */
export function checkEditor(sale: Sale, actor: Actor, nowMs: number): Outcome<null> {
  if (!isOwner(sale, actor)) return notFound();
  const state = saleStateAt(sale, nowMs);
  return editableStates.includes(state)
    ? accept(null)
    : refuse('INVALID_TRANSITION', because('state-forbids-edit', { state }), { state });
}
