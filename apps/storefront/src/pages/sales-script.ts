// The pages and links that lead from one sale to another.
export { SaleListPage } from './sale-list-page.js';
export { SessionLinks } from './session-links.js';
export { ActivityPage } from './sessions.js';
