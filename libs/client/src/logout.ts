import type { Client } from './client.js';
import type { Result } from './http/refusal.js';

/**
 * Ends the buyer's logins on all devices, also this one. It does not retry: after a lost response, the token may be refused already.
 * Forget the token after a success, and after `UNAUTHENTICATED`.
 */
export const logOutEverywhere = (client: Client): Promise<Result<unknown>> =>
  client.request('/v1/me/logins', { method: 'DELETE' });
