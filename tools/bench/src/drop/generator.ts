import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import path from 'node:path';

import { repositoryRoot } from '@floodgate/local-platform/config.js';
import { LatencyRecorder } from '@floodgate/platform/load';
import { countIn } from '../browser/response-times.js';
import type { Counts, CrowdPlan, GroupReport, VisitorOutcome } from './visitor-group.js';

export type GroupCommand =
  | { readonly name: 'prepare'; readonly plan: CrowdPlan }
  | { readonly name: 'play'; readonly group: number; readonly groups: number; readonly startsAtMs: number }
  | { readonly name: 'report' }
  | { readonly name: 'outcomes' };

export type CrowdReport = Omit<GroupReport, 'responseMs'>;

/** With more, a garbage collection stops the process for too long. */
const visitorsPerProcess = 14_000;
const processesMax = 16;
/** Leaves room for reconnects, and for the connections to the payment provider. */
const usableFileShare = 0.8;
const replyWithinMs = 60_000;
/** Visitors stay for the whole run, so full garbage collections find little. By default, the buffers of TLS keep triggering them. */
const nodeFlags = [
  '--min-semi-space-size=32',
  '--max-semi-space-size=32',
  '--initial-old-space-size=2048',
  '--max-old-space-size=4096',
  '--external-memory-accounted-in-global-limit',
  '--no-memory-reducer',
  '--single-threaded-gc',
];

/** The processes that play a crowd. Each visitor needs a file descriptor, so a large crowd needs several. */
export class Generator {
  readonly times = new LatencyRecorder();
  private readonly children: ChildProcess[];
  private readonly ended = new AbortController();

  /** @throws if the limit on open files is too low */
  constructor(visitors: number) {
    const filesMax = Number(
      /^Max open files +(\d+)/m.exec(readFileSync('/proc/self/limits', 'latin1'))?.[1] ?? Infinity,
    );
    const length = Math.ceil(visitors / Math.min(visitorsPerProcess, filesMax * usableFileShare));
    if (length > processesMax)
      throw new Error(`${visitors} visitors need more than ${filesMax} open files: raise ulimit -Hn`);
    const program = path.join(repositoryRoot(), 'dist/load/visitors.js');
    this.children = Array.from({ length }, () =>
      fork(program, { execArgv: nodeFlags, detached: true }).on('exit', () => this.ended.abort()),
    );
  }

  get pids(): number[] {
    return this.children.map(({ pid }) => pid!);
  }

  async prepare(plan: CrowdPlan): Promise<void> {
    await this.ask(() => ({ name: 'prepare', plan }));
  }

  async play(startsAtMs: number): Promise<void> {
    await this.ask((group) => ({ name: 'play', group, groups: this.children.length, startsAtMs }));
  }

  async report(): Promise<CrowdReport> {
    const total = { counts: {} as Counts, byRoute: {}, slowByCause: {}, errors: {} };
    for (const { responseMs, ...report } of await this.ask<GroupReport>(() => ({ name: 'report' }))) {
      for (const ms of responseMs) this.times.add(ms);
      for (const part of Object.keys(total) as (keyof CrowdReport)[])
        for (const [name, count] of Object.entries(report[part])) countIn(total[part], name, count);
    }
    return total;
  }

  async outcomes(): Promise<VisitorOutcome[]> {
    return (await this.ask<VisitorOutcome[]>(() => ({ name: 'outcomes' }))).flat();
  }

  async stop(): Promise<void> {
    await Promise.all(this.children.filter((child) => child.kill('SIGKILL')).map((child) => once(child, 'exit')));
  }

  private ask<Reply>(commandFor: (group: number) => GroupCommand): Promise<Reply[]> {
    const signal = AbortSignal.any([this.ended.signal, AbortSignal.timeout(replyWithinMs)]);
    const replies = this.children.map(async (child, group) => {
      signal.throwIfAborted();
      child.send(commandFor(group));
      return (await once(child, 'message', { signal }))[0] as Reply;
    });
    return Promise.all(replies).catch((cause: unknown) => {
      throw new Error('the run is invalid: a process of the load generator has ended, or is too busy to reply', {
        cause,
      });
    });
  }
}
