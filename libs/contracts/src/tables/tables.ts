// Reads the tables that people upload. The gateway and the console share these rules, so a file gives the same rows in both.
export { amountText, currencyDecimals } from '../money/money.js';
export * from './cell.js';
export * from './column-check.js';
export { ColumnProfile } from './column-profile.js';
export * from './csv.js';
export * from './date-text.js';
export { decoderFor } from './decoder.js';
export * from './line-splitter.js';
export * from './lists/header.js';
export * from './lists/headings.js';
export * from './lists/list-kinds.js';
export * from './lists/row-states.js';
export { protectText } from './protected-text.js';
export * from '../people/pasted-accounts.js';
