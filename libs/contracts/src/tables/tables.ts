// Cells and rows of tables that people upload, and the amounts in them. The gateway reads them from CSV, the console from workbooks too.
export { amountText, currencyDecimals } from '../money/money.js';
export * from './cell.js';
export * from './column-check.js';
export { ColumnProfile } from './column-profile.js';
export { damageTexts, type DamageKind } from './damage.js';
export * from './header.js';
export * from './list-headings.js';
export { protectText } from './protected-text.js';
export * from './row-splitter.js';
export * from '../people/pasted-accounts.js';
