// Pages import this part alone, because it needs no schemas.

/** 32 signs, so each is equally likely. I, O, 0 and 1 are missing, because people confuse them. */
const signs = 'ABCDEFGHJKLMNPQRSTUVWXYZ23456789';

const randomGroup = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(4)), (byte) => signs[byte % signs.length]).join('');

/** A code such as `K7PM-2XQD-9HTA`, with 60 random bits. No spreadsheet takes it for a number, a date or a formula. */
export const randomCode = (): string => `${randomGroup()}-${randomGroup()}-${randomGroup()}`;

/** The most voucher codes that are generated at once. */
export const generatedCodesMax = 100_000;

/** A CSV file with new voucher codes, for the import and for the merchant's till. */
export const randomCodesCsv = (count: number): string =>
  ['code', ...Array.from({ length: count }, randomCode), ''].join('\r\n');
