import type { StockUpdate } from '@floodgate/contracts';
import { Publisher, Shutdown } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

/** Publishes stock updates, and stops {@link StockBroadcaster} before the process ends. */
@Injectable()
export class StockUpdatePublisher {
  constructor(
    private readonly publisher: Publisher,
    private readonly shutdown: Shutdown,
  ) {}

  publish(stockUpdate: StockUpdate): void {
    this.publisher.publishStockUpdate(stockUpdate);
  }

  whenStopping(run: () => Promise<void>): void {
    this.shutdown.onDrain('board', run);
  }
}
