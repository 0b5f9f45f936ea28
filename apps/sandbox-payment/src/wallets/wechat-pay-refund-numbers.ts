/**
 * The sandbox's own route for refunds stands for the merchant's dashboard. Its ids cannot contain `*`, so the fake takes refund numbers
 * with this character as those of WeChat Pay's API.
 */
export const isOfDashboard = (refundId: string): boolean => !refundId.includes('*');

/** The dashboard makes its own numbers, which differ between trades. */
export const refundNoOf = (tradeNo: string, refundId: string): string =>
  isOfDashboard(refundId) ? `${tradeNo}@${refundId}` : refundId;
