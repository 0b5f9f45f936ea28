import {
  accept,
  because,
  fieldError,
  isRaffle,
  refuse,
  saleStateAt,
  type Activity,
  type Actor,
  type RequestOf,
  type Cause,
  type Outcome,
  type Refusal,
  type StoredSaleState,
} from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { invalid } from '../sale/draft/sale-input.js';
import { errorsOfSale, validateSale, textOf } from '../sale/validation/validate-sale.js';
import type { Sale } from '../sale/sale.js';
import { isInReach, isOwner, isResubmitted, checkAction, type Changes } from '../sale/sale-transitions.js';
import { limitErrors } from '../sale/sessions/session-limits.js';
import { noSuchActivity, revisionOf } from './activity-view.js';

/**
 * Whether a merchant may add these sales to an activity. Refuses with `INVALID_REQUEST` and `errors`.
 * @param members the copies, and the stored sales among `saleIds` that are not its sessions yet
 * @param existing the sessions that it has, as far as the members can depend on them
 */
export function validateMembers(
  { saleIds, activity, existing }: { saleIds: readonly string[]; activity: Activity; existing: readonly Sale[] },
  members: readonly Sale[],
  actor: Actor,
  nowMs: number,
): Refusal | null {
  const errors = saleIds.flatMap((saleId, at) => {
    const isIt = ({ id }: Sale): boolean => id === saleId;
    const cause = existing.some(isIt) ? null : whyNot(members.find(isIt), actor, nowMs);
    return cause === null ? [] : [fieldError(`/saleIds/${at}`, cause)];
  });
  const path = members.some(({ id }) => !saleIds.includes(id)) ? '/sessions' : '/saleIds';
  if (members.length > 0) errors.push(...limitErrors(existing, members, path, nowMs));
  const added = members.map((sale) => ({ ...sale, activity }));
  const sessions = [...existing, ...added];
  // Another merchant's sale must not show in an error.
  const withErrors = errors.length === 0 && added.find((sale) => errorsOfSale(sale, sessions).length > 0);
  if (withErrors) {
    const cause = because('session-has-errors', {
      opensAt: isoTime(withErrors.opensAtMs),
      problem: textOf(errorsOfSale(withErrors, sessions)[0]!),
    });
    errors.push(fieldError(activity.oneSessionPerBuyer && existing.length === 0 ? '/oneSessionPerBuyer' : path, cause));
  }
  return errors.length > 0 ? invalid(errors) : null;
}

function whyNot(sale: Sale | undefined, actor: Actor, nowMs: number): Cause | null {
  if (!sale || !isOwner(sale, actor)) return 'session-not-found';
  if (isRaffle(sale)) return 'raffle-as-session';
  if (sale.activity) return because('session-in-other-activity', { activityId: sale.activity.id });
  const state = saleStateAt(sale, nowMs);
  return concerned.submit.includes(sale.state) ? null : because('session-not-a-draft', { state });
}

type ActivityAction = RequestOf<'move-activity'>['action'];

/** The sessions that an action changes. The others stay as they are. */
const concerned: Record<ActivityAction, readonly StoredSaleState[]> = {
  submit: ['DRAFT', 'REJECTED'],
  recall: ['SUBMITTED'],
  approve: ['SUBMITTED'],
  publish: ['DRAFT', 'REJECTED', 'SUBMITTED'],
  reject: ['SUBMITTED'],
};

/**
 * Returns the new fields of each session, null for those that the action does not concern. If one session is refused,
 * all are: like a single sale (`checkAction`, `validateSale`), or with `NOT_FOUND`.
 * @param sales the unclosed sessions
 * @param past the past sessions that they can depend on
 */
export function validateSessions(
  sales: readonly Sale[],
  past: readonly Sale[],
  { actor, action, reason, seenRevision, nowMs }: Omit<RequestOf<'move-activity'>, 'activityId'>,
): Outcome<(Changes | null)[]> {
  const first = sales[0] ?? past[0];
  if (!first || !isInReach(first, action, actor)) return noSuchActivity();
  if (seenRevision !== undefined && seenRevision !== revisionOf(sales))
    return refuse('INVALID_TRANSITION', 'session-changed', {
      state: saleStateAt(first, nowMs),
    });
  const missing = action === 'approve' && sales.find(({ state }) => concerned.submit.includes(state));
  if (missing)
    return refuse(
      'INVALID_TRANSITION',
      because('session-not-submitted', { saleId: missing.id, state: missing.state }),
      { state: missing.state },
    );
  if (action === 'approve' && seenRevision === undefined && sales.some(isResubmitted))
    return refuse('INVALID_TRANSITION', 'session-resubmitted', { state: 'SUBMITTED' });
  const changes: (Changes | null)[] = [];
  for (const sale of sales) {
    const isConcerned = concerned[action].includes(sale.state);
    // A rejected activity can be submitted again after a change of one session. The others need no change.
    const validated = isConcerned
      ? checkAction(sale.state === 'REJECTED' ? { ...sale, state: 'DRAFT' } : sale, action, actor, reason, nowMs)
      : accept(null);
    if (!validated.ok) return { ...validated, detail: `Session ${sale.id}: ${validated.detail}` };
    changes.push(validated.value);
  }
  const after = [...past, ...sales.map((sale, at) => ({ ...sale, ...changes[at] }))];
  for (const [at, sale] of sales.entries()) {
    const refusal = changes[at] && validateSale(sale, changes[at], after, nowMs);
    if (refusal) return { ...refusal, detail: `Session ${sale.id}: ${refusal.detail}` };
  }
  if (changes.some((change) => change !== null)) return accept(changes);
  const state = saleStateAt(first, nowMs);
  return refuse('INVALID_TRANSITION', because('no-session-allows-action', { action }), { state });
}
