import { Controller } from '@nestjs/common';
import { accept, type QueueStatusView, type SaleQueuesView } from '@floodgate/contracts';
import { Sales } from '../sale-cache/sales.js';
import { QueueSnapshots } from '../sale-cache/queue-snapshots.js';
import { Operation, type OperationResult } from '../openapi/operation.decorator.js';
import { Switches } from '../switches/switches.js';
import { queueControls, queueStatus } from './queue-status.js';

/**
 * Shows the buyer queues to operators. Reads only memory, because operators need this when other services may not
 * answer.
 */
@Controller()
export class SaleQueuesController {
  constructor(
    private readonly sales: Sales,
    private readonly snapshots: QueueSnapshots,
    private readonly switches: Switches,
  ) {}

  @Operation('listLines')
  listLines(): OperationResult<SaleQueuesView> {
    const nowMs = this.sales.clock.nowOrLocalMs();
    const snapshots = this.snapshots
      .all()
      .filter(({ closesAtMs }) => closesAtMs > nowMs)
      .toSorted((a, b) => a.opensAtMs - b.opensAtMs);
    const { calling, pace } = queueControls(this.switches.values);
    const items = snapshots.flatMap((snapshot): QueueStatusView[] => {
      const document = this.sales.catalogue.get(snapshot.saleId);
      if (!document) return [];
      const lanes = this.sales.saleCache.lanesOf(snapshot.saleId);
      const current = { ...snapshot, atMs: this.snapshots.asOfMs(snapshot) };
      return [queueStatus({ document, snapshot: current, lanes, isStopped: !calling, nowMs })];
    });
    return accept({ reservationsPerSecond: pace, calling, items });
  }
}
