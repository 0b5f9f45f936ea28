import type { OperationName } from '../api/api.js';

/** The operations that the role `merchant` permits only if an operator lets the merchant publish without a second person. */
export const selfPublishingOperations = [
  'publishSale',
  'publishActivity',
  'applySales',
  'approveProposal',
  'approveExclusion',
  'closeSale',
  'withdrawSale',
  'drawRaffleWithoutBeacon',
] as const satisfies readonly OperationName[];
