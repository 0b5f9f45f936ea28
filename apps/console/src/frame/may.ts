import type { Me } from './page.js';

/**
 * Whether the gateway lets this person call an operation. The console offers nothing else.
 * @param operation its `operationId` in the OpenAPI document
 * @param sale absent: for any sale at all
 */
export function may(me: Me, operation: string, sale?: { merchantId: string }): boolean {
  const scope = me.operations[operation];
  return scope === 'all' || (scope === 'own' && (!sale || sale.merchantId === me.merchantId));
}
