// Cells and rows of tables that people upload, and the amounts in them. The gateway reads them from CSV, the console from workbooks too.
export { amountText, currencyDecimals } from './money.js';
export * from './tables/cell.js';
export * from './tables/column-check.js';
export { ColumnProfile } from './tables/column-profile.js';
export { damageTexts, type DamageKind } from './tables/damage.js';
export * from './tables/header.js';
export * from './tables/list-headings.js';
export { protectText } from './tables/protected-text.js';
export * from './tables/row-splitter.js';
export * from './pasted-accounts.js';
