import { crashPoint, createLogger, errorText, Job, Publisher } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { LaneRegistry, type Lane } from '../fence/lane-registry.js';
import { LaneRounds } from '../fence/lane-rounds.js';
import { republished } from '../metrics.js';
import { RelayStore } from '../stock/relay.store.js';
import { publishUnlessRefused } from './publish-reservations.js';
import { Reaper } from './reaper.js';

// Only older entries are published. Younger entries usually belong to a request that still waits for the broker's confirmation.
const ageMs = 2_000;
const entriesMax = 32;

/**
 * Publishes reservations again if the broker has not confirmed their message. The process that made them may have crashed, or the
 * confirmation may be lost.
 */
@Injectable()
export class ReservationRelay {
  private readonly logger = createLogger('relay');
  private readonly rounds = new LaneRounds();
  /** Each lane's write mark from before its relay was last found empty. */
  private readonly emptyAt = new WeakMap<Lane, string>();

  constructor(
    private readonly relay: RelayStore,
    private readonly lanes: LaneRegistry,
    private readonly publisher: Publisher,
    private readonly reaper: Reaper,
  ) {}

  @Job({ name: 'reservation-relay', everyMs: 1_000 })
  async run(stopping: AbortSignal): Promise<void> {
    for (const lane of this.rounds.next(this.lanes.all())) {
      if (stopping.aborted || !lane.open || !this.publisher.hasTransport('place-order')) continue;
      try {
        const { mark } = lane;
        if (this.emptyAt.get(lane) !== mark) {
          await this.relayLane(lane, stopping);
          if (mark && lane.relay.length === 0) this.emptyAt.set(lane, mark);
        }
        await this.reaper.sweep(lane);
      } catch (error) {
        // Entries stay until they are confirmed, so the next round publishes them.
        this.logger.warn({ lane: lane.name }, errorText(error));
      }
    }
  }

  private async relayLane(lane: Lane, stopping: AbortSignal): Promise<void> {
    for (;;) {
      const { epoch } = lane;
      const page = await this.relay.unconfirmed(lane.keys, epoch, ageMs, entriesMax);
      lane.relay = {
        length: page.length,
        oldestAtMs: page.oldestAgeMs < 0 ? null : performance.now() - page.oldestAgeMs,
      };
      let isRefused = false;
      for (const { relayId, reservations } of page.entries) {
        if (stopping.aborted || !lane.open || lane.epoch !== epoch) return;
        if (reservations.length > 0) {
          crashPoint('relay.before-publish');
          if (!(await publishUnlessRefused(this.publisher, lane, epoch, reservations))) {
            isRefused = true;
            continue;
          }
          crashPoint('relay.after-publish');
          republished.inc({ by: 'relay' }, reservations.length);
        }
        await this.relay.confirmed(lane.keys, [relayId]);
      }
      if (isRefused || page.entries.length < entriesMax) return;
    }
  }
}
