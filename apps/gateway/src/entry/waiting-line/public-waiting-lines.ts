import { Injectable } from '@nestjs/common';
import type { SaleDocument } from '@floodgate/contracts';
import type { LaneSnapshot } from '../../sale-cache/lane-snapshot.js';
import { PlatformClock } from '../../sale-cache/platform-clock.js';
import { RecentLanes } from '../../sale-cache/recent-lanes.js';
import { RecentResponses, type Recent } from '../../sale-cache/recent-responses.js';
import { WaitingLines } from '../../sale-cache/waiting-lines.js';
import { PollPace } from '../../sale-cache/poll-pace.js';
import { Switches } from '../../switches/switches.js';
import { waitingLineView } from './waiting-line-view.js';

/** Has the waiting line of each sale as buyers see it, as a finished response: counter, speed and remaining units. */
@Injectable()
export class PublicWaitingLines {
  private readonly responses: RecentResponses;

  constructor(
    lanes: RecentLanes,
    private readonly clock: PlatformClock,
    private readonly waitingLines: WaitingLines,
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
    const waitingLine = this.waitingLines.of(document.saleId);
    const view = waitingLineView({
      document,
      waitingLine,
      draw: waitingLine ? this.waitingLines.drawOf(document, waitingLine) : null,
      lanes,
      drawAtMs: this.waitingLines.drawAtMs(document, this.switches.values['line.draw-seconds']),
      nowMs,
    });
    const plannedPerSecond = waitingLine?.perSecondMax ?? waitingLine?.perSecond;
    return { ...view, plannedPerSecond, lookAgainMs: this.pace.pauseMs };
  }
}
