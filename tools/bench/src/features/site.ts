import { readFileSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

import type { OperationName } from '@floodgate/contracts/api';
import { Platform } from '@floodgate/local-platform/supervisor/platform.js';
import { totalUs } from '../measurement.js';
import { readExactCpu, rootsOf } from '../process-cpu.js';

export type Version = 'this' | 'other';
export const sizeNames = ['usual', 'large'] as const;
export type SizeName = (typeof sizeNames)[number];

/** The services take some messages in batches every half second, so they have finished only after this long without work. */
const quietWindows = 3;
const windowMs = 200;
/** A platform is quiet if it uses at most this share of a core more than when it is idle. */
const quietShare = 0.15;
const settleWithinMs = 30_000;
const restWithinMs = 8_000;
const idleSampleMs = 1_000;

/**
 * The platform of one version for one size. Each size has its own servers, because a statement that scans a whole table would otherwise
 * be equally slow at both. It has development settings: no rate limits, and webhooks to this machine.
 */
export class Site {
  readonly platform: Platform;
  private readonly apiDocument: string;
  /** The share of a core that it uses by itself, with its present data. */
  private idleShare = 0;

  /** @param checkout the folder of its version, which has been built */
  constructor(
    readonly version: Version,
    readonly sizeName: SizeName,
    readonly checkout: string,
    { stateDir, note }: { stateDir: string; note: (line: string) => void },
  ) {
    const place = `${version}-${sizeName}`;
    const distDir = path.join(checkout, 'dist');
    this.apiDocument = readFileSync(path.join(distDir, 'gateway', 'openapi.json'), 'utf8');
    this.platform = new Platform({
      stateDir: path.join(stateDir, place),
      logDir: path.join(stateDir, 'logs', place),
      mode: 'test',
      mailbox: true,
      distDir,
      note: (line) => note(`${place}: ${line}`),
    });
  }

  has(operation: OperationName | undefined): boolean {
    return operation === undefined || this.apiDocument.includes(`"operationId":"${operation}"`);
  }

  /** The CPU time of the services and servers since their start. */
  cpuUs(): number {
    return totalUs(readExactCpu(rootsOf(this.platform.run)));
  }

  /** Waits until the services have finished what earlier calls left for them. */
  async settle(signal: AbortSignal, withinMs: number = settleWithinMs): Promise<void> {
    const untilMs = Date.now() + withinMs;
    // The idle load comes in bursts, so a short window can have more than its average.
    const shareMax = quietShare + 2 * this.idleShare;
    for (let quiet = 0; quiet < quietWindows && Date.now() < untilMs;)
      quiet = (await this.shareDuring(windowMs, signal)) < shareMax ? quiet + 1 : 0;
  }

  /** Learns the idle load of new data, which can be so high that the platform never looks quiet. */
  async rest(signal: AbortSignal): Promise<void> {
    this.idleShare = 0;
    await this.settle(signal, restWithinMs);
    this.idleShare = await this.shareDuring(idleSampleMs, signal);
  }

  private async shareDuring(ms: number, signal: AbortSignal): Promise<number> {
    const before = this.cpuUs();
    await delay(ms, null, { signal });
    return (this.cpuUs() - before) / 1_000 / ms;
  }
}
