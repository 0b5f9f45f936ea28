import { stateIs } from '@floodgate/platform';
/** States of a payment row. STARTING: the provider may not know it yet. */
export const paymentStates = ['STARTING', 'OPEN', 'CAPTURED', 'DECLINED', 'EXPIRED', 'CLOSED', 'REFUNDED'];
export const livePaymentStates = ['STARTING', 'OPEN'];
/** Whether a payment is live, in SQL, for `payment` with the alias p. */
export const liveSql = stateIs('p.state', ...livePaymentStates);
//# sourceMappingURL=payment-states.js.map
