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

  /** One round. Failed requests are repeated later and do not delay the others. */
  @Job({ name: 'warehouse', everyMs: pauseMs, watches: ['warehouse_block'] })
  async run(): Promise<void> {
    const due = await this.blocks.due(batchMax);
    await Promise.all(due.map((block) => this.request(block)));
  }

  private async request(block: WarehouseBlock): Promise<void> {
    let units: number;
    try {
      units = await this.client.carryOut(block);
    } catch (error) {
      if (!(error instanceof InfrastructureError)) throw error;
      this.logger.warn(
        { operationId: block.operationId, skuId: block.skuId, attempts: block.attempts + 1 },
        errorText(error),
      );
      return this.blocks.later(block, errorText(error));
    }
    if (units < block.units)
      this.logger.warn(
        { skuId: block.skuId, wanted: block.units, units },
        'the warehouse has less than the sales promise',
      );
    await this.blocks.settle(block, units);
  }
}
