import { createWriteStream, type WriteStream } from 'node:fs';
import { finished } from 'node:stream/promises';

import { codeOf, type HttpResult, type Call } from '@floodgate/scenario/buyers/http-client.js';

/**
 * Every kind of request in a run. `replay`: a repeated reservation that got the same response. `join` and `position`: making and reading
 * an entry in a queue or raffle.
 */
export const operationNames = [
  'entry',
  'reserve',
  'replay',
  'join',
  'position',
  'cancel',
  'pay',
  'click',
  'status',
  'pause',
  'resume',
  'stock',
  'close',
  'withdraw',
  'shop-place',
  'shop-confirm',
  'shop-release',
  'shop-refund',
  'other',
] as const;
export type OperationName = (typeof operationNames)[number];

/** `ok`: done. `fail`: refused or never sent. `unknown`: it may have been carried out. */
export type OperationResult = 'ok' | 'fail' | 'unknown';
export type OperationCounts = Record<OperationName, Record<OperationResult, number>>;

/** Codes with a 5xx status that guarantee that nothing was done. */
const nothingDone = new Set(['OVERLOADED', 'UNAVAILABLE']);

const routes: readonly [RegExp, OperationName][] = [
  [/^POST \/v1\/sales\/[^/]+\/entry-token$/, 'entry'],
  [/^POST \/v1\/sales\/[^/]+\/reservations$/, 'reserve'],
  [/^PUT \/v1\/sales\/[^/]+\/(?:queue-|raffle\/)entry$/, 'join'],
  [/^GET \/v1\/sales\/[^/]+\/(?:queue-|raffle\/)entry$/, 'position'],
  [/^POST \/v1\/orders\/[^/]+\/cancel$/, 'cancel'],
  [/^POST \/v1\/orders\/[^/]+\/payments$/, 'pay'],
  [/^GET \/v1\/(?:reservations|orders)\/[^/]+$/, 'status'],
  [/^POST \/v1\/admin\/sales\/[^/]+\/pause$/, 'pause'],
  [/^POST \/v1\/admin\/sales\/[^/]+\/resume$/, 'resume'],
  [/^POST \/v1\/admin\/sales\/[^/]+\/close$/, 'close'],
  [/^POST \/v1\/admin\/sales\/[^/]+\/withdraw$/, 'withdraw'],
  [/^POST \/v1\/admin\/sales\/[^/]+\/items\/[^/]+\/stock$/, 'stock'],
  [/^PUT \/v1\/admin\/shop-orders\/[^/]+$/, 'shop-place'],
  [/^POST \/v1\/admin\/shop-orders\/[^/]+\/confirm$/, 'shop-confirm'],
  [/^POST \/v1\/admin\/shop-orders\/[^/]+\/release$/, 'shop-release'],
  [/^POST \/v1\/admin\/shop-orders\/[^/]+\/refund$/, 'shop-refund'],
  [/^[A-Z]+ \/v1\//, 'other'],
  [/^POST /, 'click'], // All other paths are pages of the payment provider.
];

/** Finds the operation by route and answer. */
export function operationOf({ method, path }: Call, response: HttpResult): OperationName {
  const name = routes.find(([route]) => route.test(`${method} ${path.split('?')[0]!}`))?.[1] ?? 'other';
  return name === 'reserve' && response.kind === 'answered' && response.replayed ? 'replay' : name;
}

export function resultOf(response: HttpResult): OperationResult {
  if (response.kind === 'lost') return response.reached === 'no' ? 'fail' : 'unknown';
  if (response.status < 400) return 'ok';
  return response.status >= 500 && !nothingDone.has(codeOf(response)) ? 'unknown' : 'fail';
}

/** Counts all operations of a run. If a file is given, writes each as a line of JSON. */
export class Operations {
  readonly counts: OperationCounts = Object.fromEntries(
    operationNames.map((name) => [name, { ok: 0, fail: 0, unknown: 0 }]),
  ) as OperationCounts;
  private readonly out: WriteStream | null;

  constructor(file?: string) {
    this.out = file === undefined ? null : createWriteStream(file);
  }

  /** The listener for all HTTP clients of the run. */
  readonly record = (call: Call, response: HttpResult): void => {
    const operation = operationOf(call, response);
    const result = resultOf(response);
    this.counts[operation][result]++;
    const word =
      response.kind === 'lost' ? response.why : response.status < 400 ? String(response.status) : codeOf(response);
    this.out?.write(
      `${JSON.stringify({ atMs: response.sentAtMs, ms: Date.now() - response.sentAtMs, operation, result, word, path: call.path, ...(call.key === undefined ? {} : { key: call.key }) })}\n`,
    );
  };

  total(result?: OperationResult): number {
    return Object.values(this.counts).reduce(
      (sum, one) => sum + (result === undefined ? one.ok + one.fail + one.unknown : one[result]),
      0,
    );
  }

  async close(): Promise<void> {
    if (!this.out) return;
    this.out.end();
    await finished(this.out);
  }
}
