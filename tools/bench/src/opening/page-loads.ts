import type { ChildProcess } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { loadToolsConfig } from '@floodgate/local-platform/config.js';
import { edgeHost, type InstalledEdge } from '@floodgate/local-platform/edge/installed-edge.js';
import { canInstall, install } from '@floodgate/local-platform/infra/apt.js';
import { findBinary } from '@floodgate/local-platform/process/find-binary.js';
import { signalIfRunning, spawnOwned } from '@floodgate/local-platform/process/owned-process.js';
import { http2Headers } from './browser-headers.js';
import type { Observer, SentRequest } from './browser.js';

/** h2load opens the same number of connections in each period. */
export const periodMs = 50;
/** A last request at this time keeps a connection open. No opening lasts so long. */
const staysMs = 300_000;
/** From the request for the page until those for its files. */
const filesAfterMs = 20;

export interface PageLoadPlan {
  readonly h2load: string;
  readonly edge: InstalledEdge;
  /** The page, and then its files. */
  readonly paths: readonly string[];
  readonly periods: number;
  readonly visitorsPerPeriod: number;
}

/** @returns the path of h2load */
export async function provideH2load(logFile: string): Promise<string> {
  const find = (): string | undefined => findBinary(loadToolsConfig().PATH, 'h2load');
  if (!find() && canInstall()) await install(['nghttp2-client'], logFile);
  const found = find();
  if (!found) throw new Error('this comparison needs the program h2load (package nghttp2-client)');
  return found;
}

/**
 * Lets h2load connect for each visitor, load the page with its files, and stay connected. In Node, that costs the load generator twice
 * as much as it costs the platform.
 */
export class PageLoads {
  private readonly folder = mkdtempSync(path.join(tmpdir(), 'floodgate-page-loads-'));
  private readonly startedAtMs = Date.now();
  private readonly due: SentRequest[] = [];
  private readonly child: ChildProcess;
  private readonly responses: number;
  private received = 0;
  private unread = '';

  constructor(
    private readonly plan: PageLoadPlan,
    private readonly observer: Observer,
  ) {
    const { h2load, edge, paths, periods, visitorsPerPeriod } = plan;
    const script = [...paths.map((one, nth) => `${nth === 0 ? 0 : filesAfterMs}\t${one}`), `${staysMs}\t/`];
    writeFileSync(this.inside('script'), script.join('\n'));
    this.responses = openSync(this.inside('responses'), 'w+');
    const args = [
      `--base-uri=https://${edgeHost}`,
      `--connect-to=127.0.0.1:${edge.ports.https}`,
      `--timing-script-file=${this.inside('script')}`,
      `--log-file=${this.inside('responses')}`,
      `--clients=${periods * visitorsPerPeriod}`,
      `--rate=${visitorsPerPeriod}`,
      `--rate-period=${periodMs}ms`,
      `--max-concurrent-streams=${script.length}`,
      ...Object.entries(http2Headers.script).map(([name, value]) => `--header=${name}: ${value}`),
    ];
    this.child = spawnOwned({ command: h2load, args, env: {}, logFile: this.inside('log'), deathSignal: 'TERM' });
  }

  get pid(): number {
    return this.child.pid!;
  }

  /**
   * Tells the observer of the requests that have become due, and of the new responses. The log of h2load names no request, and leaves out
   * the handshake. So a response also counts as late if it is behind the plan: the nth response belongs to the nth request.
   */
  report(): void {
    if (this.child.exitCode) throw new Error(`h2load has failed: ${readFileSync(this.inside('log'), 'utf8')}`);
    const { paths, periods, visitorsPerPeriod } = this.plan;
    const perPeriod = visitorsPerPeriod * paths.length;
    const lines = (this.unread + readFileSync(this.responses, 'latin1')).split('\n');
    this.unread = lines.pop()!;
    const begun = Math.min(periods, 1 + Math.floor((Date.now() - this.startedAtMs) / periodMs));
    while (this.due.length < begun * perPeriod) {
      this.due.push({ method: 'GET', path: paths[this.due.length % paths.length]!, headers: {} });
      this.observer.sent(this.due.at(-1)!);
    }
    for (const line of lines) {
      const [sentAtUs, status, tookUs] = line.split('\t').map(Number) as [number, number, number];
      const dueAtMs = this.startedAtMs + Math.floor(this.received / perPeriod) * periodMs;
      const ms = Math.max(0, sentAtUs / 1_000 - dueAtMs) + tookUs / 1_000;
      const request = this.due[this.received++];
      if (request) this.observer.received(request, Math.max(0, status), '', ms);
    }
  }

  close(): void {
    signalIfRunning(this.pid, 'SIGTERM');
    closeSync(this.responses);
    rmSync(this.folder, { recursive: true, force: true });
  }

  private inside(name: string): string {
    return path.join(this.folder, name);
  }
}
