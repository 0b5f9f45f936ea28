import { Injectable } from '@nestjs/common';
import type { SaleDocument } from '@floodgate/contracts';
import type { LaneSnapshot } from '../../sale-cache/lane-snapshot.js';
import { PlatformClock } from '../../sale-cache/platform-clock.js';
import { RecentLanes } from '../../sale-cache/recent-lanes.js';
import { RecentResponses, type Recent } from '../../sale-cache/recent-responses.js';
import { QueueSnapshots } from '../../sale-cache/queue-snapshots.js';
import { PollPace } from '../../sale-cache/poll-pace.js';
import { Switches } from '../../switches/switches.js';
import { lineView } from './line-view.js';

/** Has the waiting line of each sale as buyers see it, as a finished response: counter, speed and remaining units. */
@Injectable()
export class LineResponses {
  private readonly responses: RecentResponses;

  constructor(
    lanes: RecentLanes,
    private readonly clock: PlatformClock,
    private readonly snapshots: QueueSnapshots,
    private readonly switches: Switches,
    private readonly pace: PollPace,
  ) {
    this.responses = new RecentResponses(lanes, (document, known) => this.contentOf(document, known));
  }

  of(document: SaleDocument): Recent | Promise<Recent> {
    this.pace.polled();
    return this.responses.of(document);
  }

  private contentOf(document: SaleDocument, lanes: readonly LaneSnapshot[]): object | null {
    const nowMs = this.clock.nowMs();
    if (nowMs === null) return null;
    const snapshot = this.snapshots.of(document.saleId);
    const view = lineView({
      document,
      snapshot,
      draw: snapshot ? this.snapshots.drawOf(document, snapshot) : null,
      lanes,
      drawAtMs: this.snapshots.drawAtMs(document, this.switches.values['line.draw-seconds']),
      nowMs,
    });
    const plannedPerSecond = snapshot?.perSecondMax ?? snapshot?.perSecond;
    return { ...view, plannedPerSecond, lookAgainMs: this.pace.pauseMs };
  }
}
