import { switchValues, type SwitchValues } from '@floodgate/contracts';
import { BlockList, Database, RequestClient } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { unlessDown } from './unless-down.js';

const timeoutMs = 1_000;
const switchesKeptMs = 1_000;
/** A hanging promotion service must not slow down every round. */
const pauseAfterFailureMs = 3_000;
/** Entry-token clients that are called per second, until an operator or a rehearsal sets a pace. */
const defaultCallPace = 1_000;

/** What operators have set for all queues: the block list, the switches and the pace. */
@Injectable()
export class QueueSettings {
  readonly blockList = new BlockList();
  switches: SwitchValues = switchValues(true);
  /** False while promotion does not answer. It may have acknowledged a change of the block list just before. */
  knowsBlocks = false;
  private rehearsedPace: number | undefined;
  private switchesReadAtMs = -Infinity;
  private failedAtMs = -Infinity;

  constructor(
    private readonly client: RequestClient,
    private readonly database: Database,
  ) {}

  /** False while an operator has stopped the queues, or the block list may be out of date. */
  get mayAllocate(): boolean {
    return this.knowsBlocks && this.switches['line.calling'] && this.switches['reservations.enabled'];
  }

  /** Reservations per second for all queues together, or null if no operator has limited them. */
  get operatorPace(): number | null {
    return this.switches['line.reservations-per-second'] || null;
  }

  get callPace(): number {
    return this.operatorPace ?? this.rehearsedPace ?? defaultCallPace;
  }

  /** Runs before every round, so that a block applies from the moment it is acknowledged. */
  async refresh(): Promise<void> {
    if (performance.now() - this.failedAtMs < pauseAfterFailureMs) return;
    await Promise.all([this.refreshBlocks(), this.refreshOldSwitches()]);
  }

  async refreshOldSwitches(): Promise<void> {
    const dueAtMs = Math.max(this.switchesReadAtMs + switchesKeptMs, this.failedAtMs + pauseAfterFailureMs);
    if (performance.now() >= dueAtMs) await this.refreshSwitches();
  }

  async refreshSwitches(): Promise<void> {
    const state = await this.unlessFailed(this.client.request('read-switches', {}, { timeoutMs }));
    if (state) this.switches = switchValues(true, state.values);
    const [row] = await this.database.query<{ pace: number }>('SELECT per_second AS pace FROM call_pace');
    this.rehearsedPace = row?.pace;
    this.switchesReadAtMs = performance.now();
  }

  async setRehearsedPace(perSecond: number): Promise<void> {
    await this.database.query(
      'INSERT INTO call_pace (per_second) VALUES ($1) ON CONFLICT (is_only) DO UPDATE SET per_second = $1',
      [perSecond],
    );
  }

  private async refreshBlocks(): Promise<void> {
    let after = this.blockList.version ?? 0;
    for (let isMore = true; isMore;) {
      const page = await this.unlessFailed(this.client.request('list-blocks', { after }, { timeoutMs }));
      if (!page) return;
      this.blockList.apply(page.entries);
      after = page.entries.at(-1)?.version ?? after;
      isMore = page.more;
    }
    this.knowsBlocks = performance.now() - this.failedAtMs >= pauseAfterFailureMs;
    if (after === this.blockList.version) return;
    this.blockList.version = after;
    this.blockList.forgetPast(Date.now());
  }

  private async unlessFailed<T>(request: Promise<T>): Promise<T | null> {
    const response = await unlessDown(request);
    if (response !== null) return response;
    this.failedAtMs = performance.now();
    this.knowsBlocks = false;
    return null;
  }
}
