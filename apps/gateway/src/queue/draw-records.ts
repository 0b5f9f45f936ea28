import { Injectable } from '@nestjs/common';
import type { SaleDocument, Schema } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { tagged, type Tagged } from '../openapi/tagged-response.js';
import { PlatformClock } from '../sale-cache/platform-clock.js';
import { QueueSnapshots, seedHashOf } from '../sale-cache/queue-snapshots.js';
import { RecentLanes } from '../sale-cache/recent-lanes.js';
import { RecentResponses, type Recent } from '../sale-cache/recent-responses.js';
import { Switches } from '../switches/switches.js';

/** Publishes the inputs of each queue's draw as they become known, so that anyone can record them in advance. */
@Injectable()
export class DrawRecords {
  private readonly responses: RecentResponses;

  constructor(
    lanes: RecentLanes,
    private readonly clock: PlatformClock,
    private readonly snapshots: QueueSnapshots,
    private readonly switches: Switches,
  ) {
    this.responses = new RecentResponses(lanes, (document) => this.jsonOf(document));
  }

  of(document: SaleDocument): Recent | Promise<Recent> {
    return this.responses.of(document);
  }

  private jsonOf(document: SaleDocument): Tagged | null {
    const nowMs = this.clock.nowMs();
    if (nowMs === null) return null;
    const snapshot = this.snapshots.of(document.saleId);
    const draw = snapshot ? this.snapshots.drawOf(document, snapshot) : null;
    const beacon = snapshot?.beacon;
    return tagged({
      saleId: document.saleId,
      at: isoTime(nowMs),
      drawAt: isoTime(this.snapshots.drawAtMs(document, this.switches.values['line.draw-seconds'])),
      opensAt: isoTime(document.opensAtMs),
      joined: snapshot?.joined ?? 0,
      seedHash: seedHashOf(document),
      beacon: beacon ? { chain: beacon.chain, round: beacon.round, at: isoTime(beacon.atMs) } : null,
      digest: draw?.digest ?? snapshot?.digest ?? null,
      draw,
    } satisfies Schema<'SaleLine'>);
  }
}
