/**
 * WeChat Pay's ids for trades have 6 to 32 characters: letters, digits and `_-*`
 * (https://pay.weixin.qq.com/doc/v3/merchant/4012525095). The ids of our payments fit. Those of refunds may have 64
 * characters.
 */
export const tradeNoOf = (paymentId: string, number: number): string =>
  `${paymentId}${number === 0 ? '' : `*${number}`}`;
export const paymentOfTrade = (tradeNo: string): string => tradeNo.split('*')[0]!;

export const refundNoOf = (refundId: string): string => refundId.replaceAll('.', '*').replaceAll('~', '|');
export const refundOf = (refundNo: string): string => refundNo.replaceAll('*', '.').replaceAll('|', '~');
