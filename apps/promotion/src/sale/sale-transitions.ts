import {
  accept,
  authorOf,
  because,
  hasRight,
  isAuthor,
  may,
  maySeeSale,
  refuse,
  refuseField,
  rolesWith,
  saleStateAt,
  saleTransitions,
  waitlistLimitMs,
  type Actor,
  type Outcome,
  type Refusal,
  type Right,
  type SaleAction,
  type SaleState,
} from '@floodgate/contracts';
import type { Sale } from './sale.js';
import { decidesAlone, type CheckedActor } from './second-person.js';
import { lastWinAtMs } from './selling/selling.js';

/** The right that each action needs. The table `saleTransitions` defines in which states each action is possible. */
export const actionRights = {
  submit: 'sell',
  recall: 'sell',
  approve: 'approve',
  publish: 'sell',
  reject: 'approve',
  pause: 'operate',
  resume: 'operate',
  close: 'operate',
  withdraw: 'operate',
} as const satisfies Record<SaleAction, Right>;

/** Actions of operators that merchants may do too, with their own sales. */
const alsoForOwners: readonly SaleAction[] = ['pause', 'resume'];

/** Actions that merchants may do only if they need no second person. Any merchant can end a waitlist. */
const forOwnersAlone: readonly SaleAction[] = ['publish', 'close', 'withdraw'];

/** Whether the action makes a sale public. */
export const approves = (action: SaleAction): boolean => saleTransitions[action].to === 'APPROVED';

/** Whether an approver may have read an earlier submission, so that an approval has to name the version that it means. */
export const isResubmitted = ({ state, submissions = 0 }: Sale): boolean => state === 'SUBMITTED' && submissions > 1;

/** The name of an action in the audit log. It shows that a merchant has done what otherwise takes an operator. */
export const loggedAction = (action: SaleAction, actor: Actor): string =>
  forOwnersAlone.includes(action) && !hasRight(actor, actionRights[action]) ? `${action}-alone` : action;

/** Actions that the person who submitted or last edited the sale may not do. */
const decisions: readonly SaleAction[] = ['approve', 'reject'];

export type Changes = Partial<
  Pick<
    Sale,
    'state' | 'submittedBy' | 'approvedBy' | 'armError' | 'rejectionReason' | 'neverOpened' | 'pausedByMerchant'
  >
>;

/**
 * Returns the fields that an action changes, or a refusal: `FORBIDDEN` (missing role, an operator's pause, or the actor
 * submitted or edited the sale), `INVALID_REQUEST` (a rejection without a reason), or `INVALID_TRANSITION` with
 * `state`.
 * @param nowMs the current time, which decides whether the sale is OPEN or ENDED
 */
export function checkAction(
  sale: Sale,
  action: SaleAction,
  actor: CheckedActor,
  reason: string | null,
  nowMs: number,
): Outcome<Changes> {
  const isAsOwner = !hasRight(actor, actionRights[action]);
  const endsWaitlist = action === 'close' && mayHaveWaitlist(sale, nowMs);
  // After the closing time, only a waitlist is left to end. If there is none, its merchant must be told so, not that she lacks permission.
  const isAfterClose = action === 'close' && nowMs >= sale.closesAtMs;
  const forbidden = isAfterClose && isOwner(sale, actor) ? null : refuseActor(sale, action, actor);
  if (forbidden) return forbidden;
  if (decisions.includes(action) && isAuthor(actor, sale.submittedBy, sale.editedBy)) {
    return refuse('FORBIDDEN', because('own-sale', { action }));
  }
  if (action === 'reject' && !reason) {
    return refuseField('/reason', 'rejection-needs-reason');
  }
  const state = saleStateAt(sale, nowMs);
  const from: readonly SaleState[] = saleTransitions[action].from;
  // Otherwise an operator could stop a sale that its merchant has paused only by letting it sell first.
  const takesPauseOver = action === 'pause' && state === 'PAUSED' && sale.pausedByMerchant && !isAsOwner;
  if (!from.includes(state) && !takesPauseOver && !endsWaitlist)
    return refuse('INVALID_TRANSITION', because('state-forbids-action', { state, action }), { state });
  if (approves(action) && nowMs >= sale.closesAtMs) {
    return refuse('INVALID_TRANSITION', 'window-passed', { state });
  }
  if (action === 'resume' && isAsOwner && !sale.pausedByMerchant) return refuse('FORBIDDEN', 'paused-by-operator');
  const changes = changesBy(action, authorOf(actor));
  if (action === 'pause') return accept({ ...changes, pausedByMerchant: isAsOwner });
  if (sale.pausedByMerchant) changes.pausedByMerchant = false;
  if (action === 'reject') return accept({ ...changes, rejectionReason: reason });
  // A sale that was not armed could not sell, even if its opening time has passed.
  return action === 'withdraw' && (sale.state === 'APPROVED' || nowMs < sale.opensAtMs)
    ? accept({ ...changes, neverOpened: true })
    : accept(changes);
}

/** It goes by the terms alone, so that ending a waitlist doesn't fail because its last buyer has just left. */
function mayHaveWaitlist(sale: Sale, nowMs: number): boolean {
  const untilMs = Math.max(lastWinAtMs(sale), sale.state === 'ARMED' ? waitlistLimitMs(sale) : 0);
  return (sale.state === 'ARMED' || sale.state === 'PAUSED') && nowMs >= sale.closesAtMs && nowMs < untilMs;
}

function refuseActor(sale: Sale, action: SaleAction, actor: CheckedActor): Refusal | null {
  const right = actionRights[action];
  if (action !== 'publish' && hasRight(actor, right)) return null;
  if (isOwner(sale, actor)) {
    if (alsoForOwners.includes(action)) return null;
    if (forOwnersAlone.includes(action))
      return decidesAlone(actor, sale) ? null : refuse('FORBIDDEN', 'needs-second-person');
  }
  return refuse('FORBIDDEN', because('action-needs-role', { action, roles: rolesWith(right) }));
}

/** Whether the actor may see the sale. Merchants see their own sales, and other staff see all sales. */
export const maySee = (sale: Pick<Sale, 'merchantId'>, actor: Actor): boolean => maySeeSale(actor, sale);

/** Whether the actor may change the sale as its merchant. A merchant with another staff role sees more sales, but may not change them. */
export const isOwner = (sale: Pick<Sale, 'merchantId'>, actor: Actor): boolean => may(actor, 'sell', sale);

/** Whether the sale exists for an actor who tries this action. An actor without the action's right is refused by `checkAction`. */
export function isInReach(sale: Pick<Sale, 'merchantId'>, action: SaleAction, actor: Actor): boolean {
  const right = actionRights[action];
  return hasRight(actor, right) ? may(actor, right, sale) : maySee(sale, actor);
}

function changesBy(action: SaleAction, accountId: string): Changes {
  const state = saleTransitions[action].to;
  if (action === 'submit') return { state, submittedBy: accountId, rejectionReason: null };
  if (action === 'recall') return { state, submittedBy: null };
  if (action === 'approve') return { state, approvedBy: accountId, armError: null };
  if (action === 'publish') return { ...changesBy('submit', accountId), ...changesBy('approve', accountId) };
  // The error of an earlier arming is irrelevant for a sale that will not be armed.
  return { state, armError: null };
}
