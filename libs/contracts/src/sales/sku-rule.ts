// Apart from sku.ts, because the console imports it and needs no schemas.

/** The most characters of a SKU. Shop systems do not need more. */
export const skuCharactersMax = 100;

/** The rule of a SKU, as the end of a sentence. */
export const skuRule = `must have 1 to ${skuCharactersMax} characters, without control characters`;
