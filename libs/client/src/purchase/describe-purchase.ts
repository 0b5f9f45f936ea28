import { describeState, type StateDescription } from '../buyer/describe-state.js';
import { describePaymentWait } from '../order/payment-wait-texts.js';
import { isSame } from '../reserve/attempt.js';
import { refusalText } from '../texts/built-in.js';
import type { BuyerLanguage } from '../texts/buyer-language.js';
import { formatMoney } from '../texts/format.js';
import { joined } from '../texts/texts.js';
import { fieldsOf, inputErrors, type PurchaseField } from './form.js';
import { purchaseTexts } from './purchase-texts.js';
import type { PurchaseState } from './types.js';

export interface PurchaseDescription extends StateDescription {
  /** The text for `state.error`, unless `sentence` already says it. For an address, it names each invalid field. */
  error: string | null;
  /** The inputs that the action needs, if any. Render them in a form, and pass its `formInput` to `act`. */
  fields: PurchaseField[];
  /** The label of the button that calls `act`. Null if there is nothing to do. */
  button: string | null;
  /** The label of the button that calls `cancelPurchase`. Null if there is nothing to cancel. */
  cancelButton: string | null;
}

/** All the texts that a page needs for a state. */
export function describePurchase(state: PurchaseState, language: BuyerLanguage): PurchaseDescription {
  const t = purchaseTexts(language);
  const { sentence, details } = describeState(state, language);
  const errors = inputErrors(state, language);
  const refusal = state.error && state.name !== 'loading' ? refusalText(state.error, language) : null;
  const wait = state.paymentWaitMs === null ? null : describePaymentWait(state.paymentWaitMs, language);
  const isShopCheckout = state.action === 'pay' && state.sale?.payment === 'shop';
  const label = isShopCheckout ? t.shop.checkOut : state.action && (wait?.countdown ?? t.actions[state.action]);
  return {
    sentence,
    error: joined(language, ...errors.values()) || refusal,
    fields: fieldsOf(state, errors, language),
    details: wait?.notice ?? detailsOf(state, language) ?? details,
    button: typeof label === 'function' ? label(state.total ? formatMoney(state.total, language) : '') : label,
    cancelButton: state.canCancel ? t.cancel[cancelledIn(state)] : null,
  };
}

function detailsOf(state: PurchaseState, language: BuyerLanguage): string | null {
  const t = purchaseTexts(language);
  if (state.isRetrying) return t.retrying;
  if (state.action === 'enter-address') return t.recipient[state.sale?.recipient === 'contact' ? 'contact' : 'address'];
  if (state.name === 'to-pay' && state.sale?.payment === 'shop') return t.shop.notice;
  if (state.name !== 'price-changed') return null;
  return t.newTotal(formatMoney(state.change.maxTotal, language), formatMoney(state.change.total, language));
}

function cancelledIn(state: PurchaseState): 'order' | 'queue' | 'waitlist' | 'price' | 'login' {
  if ('reservation' in state) return 'order';
  if (state.name === 'login-needed') return 'login';
  if (state.name === 'size-gone' && state.isKept) return 'waitlist';
  return state.name === 'price-changed' && !isSame(state.change.items, state.request ?? []) ? 'price' : 'queue';
}
