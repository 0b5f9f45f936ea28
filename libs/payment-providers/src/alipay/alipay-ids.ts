/**
 * Alipay allows only letters, digits and underscores in the ids that we choose (https://opendocs.alipay.com/open/028r8t).
 * Ours also have these characters.
 */
const codes: Readonly<Record<string, string>> = { _: '__', '-': '_0', '.': '_1', '~': '_2' };
const characters = Object.fromEntries(Object.entries(codes).map(([character, code]) => [code, character]));

export const toAlipayId = (id: string): string => id.replaceAll(/[_\-.~]/g, (character) => codes[character]!);
export const fromAlipayId = (id: string): string => id.replaceAll(/_[_012]/g, (code) => characters[code]!);

/** The first trade of a payment has the payment's id. */
export const tradeNoOf = (paymentId: string, number: number): string =>
  `${toAlipayId(paymentId)}${number === 0 ? '' : `_9${number}`}`;
/** Also for trades that are not ours; their ids then match no payment. */
export const paymentOfTrade = (tradeNo: string): string =>
  fromAlipayId(tradeNo.replace(/(?<=(?:^|[^_])(?:__)*)_9\d+$/, ''));
