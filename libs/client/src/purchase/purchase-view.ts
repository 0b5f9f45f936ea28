import { buyerState, type BuyerFacts } from '../buyer/buyer-state.js';
import type { Refusal } from '../http/refusal.js';
import { isSame } from '../reserve/attempt.js';
import { totalOf } from '../reserve/total.js';
import { emptyView, phaseOf, type SaleView } from '../session/sale-view.js';
import type { MyReservation, Sale } from '../types.js';
import type { AddressStatus } from './addresses.js';
import type { Intent } from './intent.js';
import { refusedAsGone } from './last-attempt.js';
import { offerFor } from './offer.js';
import type { Items, PurchaseAction, PurchaseState, PurchaseView } from './types.js';

/** What a purchase session knows in addition to the sale's view. */
export interface PurchaseFacts
  extends
    Pick<BuyerFacts, 'nowMs' | 'returnedOrder' | 'beforeLogout'>,
    Pick<PurchaseState, 'account' | 'selection' | 'attempt' | 'unpaid'> {
  intent: Intent | null;
  /** Whether an address or a code is being sent. */
  isSaving: boolean;
  /** The reservation whose new price the buyer has turned down. */
  declined: string | undefined;
  /** The page has `onCheckout`, so it can take the payment even if Floodgate can't. */
  hasOwnCheckout: boolean;
  addressOf: (order: MyReservation) => AddressStatus;
}

/** The view before the live sale has loaded. It does not depend on the clock, so a server and a browser render the same page. */
export function initialView(sale: Sale | null | undefined, selection: Items = [], view = emptyView): PurchaseView {
  if (!sale) return purchaseView(view, { selection });
  const phase = phaseOf(sale, null);
  const shown = { ...view, sale, phase };
  const canReserve = phase === 'open' ? 'now' : sale.firstCome ? null : 'at-turn';
  const { state } = purchaseView({ ...shown, canReserve }, { selection });
  return { ...shown, state: view.outdated ? { ...state, action: 'retry', isBusy: false } : state };
}

/** Adds the buyer's state to a sale's view. */
export function purchaseView(view: SaleView, facts: Partial<PurchaseFacts>): PurchaseView {
  const { sale, busy, outdated } = view;
  const { account, selection = [], attempt = null, unpaid = null, intent } = facts;
  const request = view.wanted ?? ((intent?.isQueued && intent.items) || null);
  const standing = standingOf(view, facts);
  const { name } = standing;
  const order = 'reservation' in standing ? standing.reservation : null;
  const onlyItem = sale?.items.length === 1 ? [{ itemId: sale.items[0]!.id, quantity: 1 }] : [];
  const items =
    selection.length > 0 ? selection : (request ?? intent?.items ?? attempt?.items ?? order?.items ?? onlyItem);
  const isOrdered = name === 'to-pay' || name === 'to-collect' || name === 'paid';
  const address = order && isOrdered && (sale?.recipient ?? 'none') !== 'none' && facts.addressOf?.(order);
  const ownTotal = standing.name === 'price-changed' ? standing.change.total : name !== 'released' && order?.amount;
  const state: PurchaseState = {
    ...standing,
    isBusy: !!busy || !!facts.isSaving || address === 'loading' || (account === undefined && !outdated),
    canCancel:
      name === 'to-pay' ||
      name === 'to-collect' ||
      name === 'price-changed' ||
      name === 'login-needed' ||
      (!!request && (name === 'will-reserve' || name === 'size-gone')),
    isRetrying: !!view.isRetrying,
    paymentWaitMs: view.paymentWaitMs ?? null,
    error: null,
    items,
    total:
      ownTotal ||
      (isSame(items, standing.entry?.items) && standing.entry?.total) ||
      (sale && items.length > 0 ? totalOf(sale, items) : null),
    selection,
    request,
    attempt,
    account,
    afterLogin: intent?.isPrompted ? (intent.orderId ? 'pay' : 'reserve') : null,
    ...(intent?.items && { itemsAfterLogin: intent.items }),
    unpaid,
  };
  const next = name === 'to-pay' && facts.hasOwnCheckout ? 'pay' : nextAction({ ...view, state });
  const action = address === 'missing' ? 'enter-address' : next;
  return { ...view, state: { ...state, action, error: unexplainedRefusal(state) ?? outdated } };
}

function standingOf(view: SaleView, facts: Partial<PurchaseFacts>): ReturnType<typeof buyerState> {
  const { nowMs = 0, account, selection = [], attempt, unpaid, intent, declined, returnedOrder = null } = facts;
  const asked = intent?.items ?? view.wanted;
  const refusal = (attempt?.items && attempt.refusal) || null;
  const isBarred = !!unpaid && unpaid.left <= 0;
  const reservations = view.reservations.filter(({ id }) => id !== declined);
  return buyerState(
    // An intent means that the gateway wants a login, even if the page still has a token.
    { ...view, reservations, isLoggedIn: account !== null && !intent },
    {
      nowMs,
      choice: asked ? { items: asked, isAsked: true } : { items: (refusal && attempt?.items) || selection },
      refusal: isBarred ? null : refusal,
      isBarred,
      returnedOrder,
      beforeLogout: intent && (intent.orderId || view.toPay) ? 'reservation' : (facts.beforeLogout ?? null),
    },
  );
}

function nextAction(view: PurchaseView): PurchaseAction | null {
  const { state } = view;
  switch (state.name) {
    case 'loading':
      return view.outdated && view.outdated.code !== 'SALE_NOT_FOUND' ? 'retry' : null;
    case 'price-changed':
      return 'accept-price';
    case 'refused':
      return actionAfter(state.refusal, state);
    case 'login-needed':
    case 'will-reserve':
    case 'size-gone':
      if (!state.request) return state.action ?? 'choose-another';
      return isSame(state.request, state.items) || (view.phase === 'ended' && !view.canReserve)
        ? state.action
        : changeAction(state);
    case 'upcoming':
    case 'open':
    case 'paused':
    case 'sold-out':
    case 'lost':
    case 'released':
      return buyAction(view);
    default:
      return state.action;
  }
}

const changeAction = (state: PurchaseState): PurchaseAction | null =>
  state.attempt?.items && state.attempt.refusal ? actionAfter(state.attempt.refusal, state) : 'change-request';

function buyAction(view: PurchaseView): PurchaseAction | null {
  const { items, sale } = view.state;
  if (sale?.firstCome && !view.canReserve) return null;
  const offered = sale?.items.filter(({ id }) => items.some(({ itemId }) => itemId === id)) ?? [];
  if (items.length === 0 || offered.length < items.length) return 'choose';
  // The button keeps its label while the request is being sent.
  const offer = offerFor({ ...view, busy: null }, offered);
  if (offer === 'reserve' || offer === 'request' || offer === 'join-waitlist') return offer;
  return offered.length < sale!.items.length ? 'choose-another' : null;
}

/** Null if nothing on this page can help. The refusal's text then says why. */
function actionAfter(refusal: Refusal, { sale, items, attempt }: PurchaseState): PurchaseAction | null {
  if (attempt?.kind === 'code') return 'enter-code';
  const canTakeFewer = items.length > 1 || items.some(({ quantity }) => quantity > 1);
  const hasOthers = sale!.items.length > 1;
  switch (refusal.code) {
    case 'UNAUTHENTICATED':
      return 'log-in';
    case 'NOT_ELIGIBLE':
      return sale!.acceptsCodes ? 'enter-code' : null;
    case 'BUYER_BLOCKED':
    case 'FORBIDDEN':
    case 'SALE_ENDED':
    case 'SALE_NOT_FOUND':
      return null;
    case 'LIMIT_REACHED':
      return canTakeFewer || (hasOthers && refusal.scope === 'item') ? 'choose-another' : null;
    case 'SOLD_OUT':
    case 'ITEM_NOT_FOUND':
    case 'INVALID_REQUEST':
      if (refusedAsGone(sale, refusal) && !hasOthers) return null;
      return canTakeFewer || hasOthers ? 'choose-another' : 'retry';
    default:
      return 'retry';
  }
}

function unexplainedRefusal(state: PurchaseState): Refusal | null {
  const { refusal, kind, orderId } = state.attempt ?? {};
  if (!refusal || state.isBusy || state.action === 'log-in') return null;
  if (kind === 'code') return refusal;
  if (orderId) {
    const order = 'reservation' in state && state.reservation;
    return order && order.id === orderId && (order.state === 'ORDERED' || kind === 'address') ? refusal : null;
  }
  const isSaid = refusal.code === 'PRICE_CHANGED' || (refusal.code === 'SOLD_OUT' && !('reservation' in state));
  return isSaid || state.name === 'refused' ? null : refusal;
}
