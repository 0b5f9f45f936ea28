/** States of a payment row. STARTING: the provider may not know it yet. */
export declare const paymentStates: readonly [
  'STARTING',
  'OPEN',
  'CAPTURED',
  'DECLINED',
  'EXPIRED',
  'CLOSED',
  'REFUNDED',
];
export type PaymentState = (typeof paymentStates)[number];
export declare const livePaymentStates: readonly ['STARTING', 'OPEN'];
/** Whether a payment is live, in SQL, for `payment` with the alias p. */
export declare const liveSql: string;
//# sourceMappingURL=payment-states.d.ts.map
