import { randomUUID } from 'node:crypto';
import type { LaneUpdate } from '@floodgate/contracts';
import { createLogger, errorText } from '@floodgate/platform';
import { Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import { Fence } from '../fence/fence.js';
import { LaneRegistry, type Lane } from '../fence/lane-registry.js';
import { LaneWatch } from '../fence/lane-watch.js';
import { RedisClock } from '../fence/redis-clock.js';
import { StockUpdatePublisher } from './stock-update-publisher.js';
import { LaneChanges } from './lane-changes.js';

const beatMs = 1_000;
// For some time after a change, a crowd may poll. Gateways then always have a stock that is recent enough, and need not ask for it.
const afterChange = { forMs: 10_000, beatMs: 500 };
// Changes within this time are sent in one message. So at most forty messages a second are sent, even if a lane sells very fast.
// It must stay short: until a gateway hears of a new winner, it may refuse that buyer's repeated request.
const gatherMs = 25;
// Redis needs milliseconds to read a lane with thousands of items. After each read, the next one waits nine times as long, so that reads
// take at most a tenth of Redis's time.
const pausePerRead = 9;

/** Sends the stock update to the gateways: a changed lane after a few milliseconds, and all lanes each second. */
@Injectable()
export class StockBroadcaster implements OnApplicationBootstrap {
  private readonly logger = createLogger('board');
  private readonly source = randomUUID();
  private seq = 0;
  private readonly sent = new WeakMap<Lane, LaneChanges>();
  private readonly changed = new Set<Lane>();
  private gathering: NodeJS.Timeout | undefined;
  private nextBeat: NodeJS.Timeout | undefined;
  private beating: Promise<void> | null = null;
  private again = false;
  private pauseMs = 0;
  private changedAtMs = -Infinity;
  private stopped = false;

  constructor(
    private readonly watch: LaneWatch,
    private readonly fence: Fence,
    private readonly lanes: LaneRegistry,
    private readonly clock: RedisClock,
    private readonly outlet: StockUpdatePublisher,
  ) {
    watch.whenWoken(() => {
      // Sends the closed lanes before Redis is read again, because that takes a second if Redis does not answer.
      this.send(this.lanes.all());
      this.wake();
    });
    outlet.whenStopping(() => this.stop());
  }

  onApplicationBootstrap(): void {
    this.wake();
  }

  /** Reports a change of a lane. The gateways get it within about 25 ms. */
  touch(lane: Lane): void {
    if (this.stopped) return;
    this.changed.add(lane);
    this.changedAtMs = performance.now();
    this.gathering ??= setTimeout(
      () => {
        this.gathering = undefined;
        void this.sendChanges();
      },
      Math.max(gatherMs, this.pauseMs),
    );
  }

  /** Checks and sends all lanes now, and from then on each second. */
  wake(): void {
    if (this.stopped) return;
    if (this.beating) {
      this.again = true;
      return;
    }
    clearTimeout(this.nextBeat);
    this.beating = this.beat()
      .catch((error: unknown) => this.logger.error(errorText(error)))
      .finally(() => {
        this.beating = null;
        // Waits even if another round was requested. Otherwise, rounds that always request the next one would be a busy loop.
        const usualMs = performance.now() - this.changedAtMs < afterChange.forMs ? afterChange.beatMs : beatMs;
        const waitMs = this.again ? gatherMs : usualMs;
        this.again = false;
        if (!this.stopped) this.nextBeat = setTimeout(() => this.wake(), waitMs);
      });
  }

  private async beat(): Promise<void> {
    if (this.lanes.all().some((lane) => lane.present && !lane.open)) this.send(this.lanes.all());
    await this.watch.round();
    this.send(this.lanes.all());
  }

  private async sendChanges(): Promise<void> {
    const lanes = [...this.changed];
    this.changed.clear();
    try {
      const startedAtMs = performance.now();
      await this.fence.check(lanes);
      this.pauseMs = Math.min((performance.now() - startedAtMs) * pausePerRead, beatMs);
      this.send(lanes);
    } catch (error) {
      // The next beat sends these changes.
      this.logger.debug(errorText(error));
    }
  }

  private send(lanes: readonly Lane[]): void {
    const nowMs = this.clock.now();
    if (nowMs === 0) return; // a stock update needs the time by Redis's clock, but Redis was not reached yet
    const changed: LaneUpdate[] = [];
    for (const lane of lanes) {
      const changes = this.sent.getOrInsertComputed(lane, () => new LaneChanges());
      const laneUpdate = changes.next(lane, nowMs);
      if (laneUpdate) changed.push(laneUpdate);
    }
    this.outlet.publish({ source: this.source, seq: this.seq++, atMs: nowMs, lanes: changed });
  }

  private async stop(): Promise<void> {
    this.stopped = true;
    clearTimeout(this.gathering);
    clearTimeout(this.nextBeat);
    await this.beating;
  }
}
