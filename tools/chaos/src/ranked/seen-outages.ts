import type { Call, HttpResult } from '@floodgate/scenario/buyers/http-client.js';
import { operationOf, type OperationName } from '../operations.js';

/** Epoch milliseconds. */
export interface Outage {
  readonly fromMs: number;
  readonly untilMs: number;
}

/** The payment clock stops for outages of five seconds. Buyers pause between retries, so to them an outage looks longer. */
const outageMinMs = 8_000;
/** These take the same path as a payment, from a gateway through the order service to Postgres. */
const telling: ReadonlySet<OperationName> = new Set(['pay', 'cancel', 'join', 'position']);

/** The times during which buyers kept trying and none got through. It uses nothing that the platform says about its outages. */
export class SeenOutages {
  readonly all: Outage[] = [];
  private workedAtMs = 0;
  private tryingSinceMs = Infinity;

  record(call: Call, response: HttpResult, nowMs: number = Date.now()): void {
    if (!telling.has(operationOf(call, response))) return;
    // The gateway refuses the entries of a first-come sale by itself.
    if (response.kind !== 'lost' && response.status === 405) return;
    this.tryingSinceMs = Math.max(this.workedAtMs, Math.min(this.tryingSinceMs, response.sentAtMs));
    if (response.kind === 'lost' || response.status >= 500) return;
    if (nowMs - this.tryingSinceMs >= outageMinMs) this.all.push({ fromMs: this.tryingSinceMs, untilMs: nowMs });
    this.workedAtMs = nowMs;
    this.tryingSinceMs = Infinity;
  }
}
