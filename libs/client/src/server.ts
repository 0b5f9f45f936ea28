// The entry `@floodgate/client/server`, for a shop's server. It handles secrets, and needs `jose` and `standardwebhooks`.
export type { Refusal, RefusalCode, Result } from './http/refusal.js';
export { isTemporary } from './http/retry.js';
export { signCustomerToken, type CustomerToken } from './server/customer-token.js';
export { followEvents, orderOf, reminderOf, verifyWebhook, type ShopEvent, type ShopOrder } from './server/events.js';
export { createServerClient } from './server/server-client.js';
export type { Answer, Input, OperationName, ServerClient, ServerClientOptions } from './server/server-client.js';
export { RefusalError, unwrap } from './server/unwrap.js';
export type { Money, Schemas } from './types.js';
