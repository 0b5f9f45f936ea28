import { createLogger, errorText, InfrastructureError, Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { WarehouseBlockStore, type WarehouseBlock } from './warehouse-block.store.js';
import { WarehouseClient } from './warehouse.client.js';

const pauseMs = 200;
const batchMax = 16;

/** Sends the due requests to the outside warehouse, each with the same id until it is answered. */
@Injectable()
export class WarehouseJob {
  private readonly logger = createLogger('warehouse');

  constructor(
    private readonly blocks: WarehouseBlockStore,
    private readonly client: WarehouseClient,
  ) {}

  /** Goes on until no request is due. Failed requests are repeated later, and a warehouse that is down gets one batch per run. */
  @Job({ name: 'warehouse', everyMs: pauseMs, watches: ['warehouse_block'] })
  async run(stopping: AbortSignal): Promise<void> {
    for (let more = true; more && !stopping.aborted;) {
      const due = await this.blocks.due(batchMax);
      const answered = await Promise.all(due.map((block) => this.request(block)));
      more = due.length === batchMax && answered.every(Boolean);
    }
  }

  /** Returns whether the warehouse has answered. */
  private async request(block: WarehouseBlock): Promise<boolean> {
    let units: number;
    try {
      units = await this.client.carryOut(block);
    } catch (error) {
      if (!(error instanceof InfrastructureError)) throw error;
      this.logger.warn(
        { operationId: block.operationId, skuId: block.skuId, attempts: block.attempts + 1 },
        errorText(error),
      );
      await this.blocks.later(block, errorText(error));
      return false;
    }
    if (units < block.units)
      this.logger.warn(
        { skuId: block.skuId, wanted: block.units, units },
        'the warehouse has less than the sales promise',
      );
    await this.blocks.settle(block, units);
    return true;
  }
}
