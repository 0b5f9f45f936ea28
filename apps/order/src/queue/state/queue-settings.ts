import type { SwitchValues } from '@floodgate/contracts';
import { Database } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { SellingGate } from '../../purchase/gate/selling-gate.js';

const paceKeptMs = 1_000;
/** Entry-token clients that are called per second, until an operator or a rehearsal sets a pace. */
const defaultCallPace = 1_000;

/** What operators have set for all queues: the block list, the switches and the pace. */
@Injectable()
export class QueueSettings {
  readonly blockList = this.gate.blockList;
  private rehearsedPace: number | undefined;
  private paceReadAtMs = -Infinity;

  constructor(
    private readonly gate: SellingGate,
    private readonly database: Database,
  ) {}

  get switches(): SwitchValues {
    return this.gate.switches;
  }

  /** False while there are no last known values to sell with. */
  get areKnown(): boolean {
    return this.gate.knowsBlocks && this.gate.holdOf('queue') !== 'unknown';
  }

  get isPromotionDown(): boolean {
    return this.gate.isPromotionDown;
  }

  get mayCall(): boolean {
    return !this.gate.holdOf('entry-token');
  }

  /** False while an operator has stopped the queues, or may have. */
  get mayAllocate(): boolean {
    // Entries from the current and the deprecated API share one ranking, so neither kind can go ahead without the other.
    const hold = this.gate.holdOf('queue') ?? this.gate.holdOf('wish');
    return !hold && this.areKnown && this.switches['line.calling'];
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
    await Promise.all([this.gate.refreshBlocks(), this.refreshOldSwitches()]);
  }

  async refreshOldSwitches(): Promise<void> {
    await this.gate.refreshSwitches();
    if (performance.now() - this.paceReadAtMs >= paceKeptMs) await this.readPace();
  }

  async refreshSwitches(): Promise<void> {
    await this.gate.readSwitches();
    await this.readPace();
  }

  async setRehearsedPace(perSecond: number): Promise<void> {
    await this.database.query(
      'INSERT INTO call_pace (per_second) VALUES ($1) ON CONFLICT (is_only) DO UPDATE SET per_second = $1',
      [perSecond],
    );
  }

  private async readPace(): Promise<void> {
    const [row] = await this.database.query<{ pace: number }>('SELECT per_second AS pace FROM call_pace');
    this.rehearsedPace = row?.pace;
    this.paceReadAtMs = performance.now();
  }
}
