// The pages and links that lead from one sale to another.
export { SaleListPage } from './sale-list-page.js';
export { ActivityPage } from './sessions/activity-page.js';
export { ElementSessions } from './sessions/element-sessions.js';
export { SessionHold } from './sessions/session-hold.js';
export { StorefrontSessions } from './sessions/session-links.js';
