import { isRehearsal } from '@floodgate/contracts';
import { Job, Publisher } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { ClaimStore } from './claims/claim.store.js';
import { WaitingLineService } from './waiting-line.service.js';

/**
 * Sends the last place that got each item to the order service, which explains it to buyers without a unit. It costs one read of Redis for
 * each open line and run, and a message only after a change. The order service keeps the highest numbers, so every process may send them.
 */
@Injectable()
export class LastPlaceRecorder {
  /** What this process has sent last, by sale. */
  private readonly sent = new Map<string, string>();

  constructor(
    private readonly waitingLines: WaitingLineService,
    private readonly claims: ClaimStore,
    private readonly publisher: Publisher,
  ) {}

  /** A line stays known for a minute after its sale, so the last change is sent too. */
  @Job({ name: 'last-places', everyMs: 2_000 })
  async run(): Promise<void> {
    const { known } = this.waitingLines;
    for (const saleId of this.sent.keys()) if (!known.has(saleId)) this.sent.delete(saleId);
    for (const { saleId, atMs, opensAtMs } of known.values())
      if (atMs >= opensAtMs && !isRehearsal(saleId)) await this.sendIfChanged(saleId);
  }

  private async sendIfChanged(saleId: string): Promise<void> {
    const lastPlaces = await this.claims.lastPlaces(saleId);
    const text = JSON.stringify(lastPlaces);
    if (lastPlaces.length === 0 || text === this.sent.get(saleId)) return;
    await this.publisher.publish('record-line', { saleId, draw: null, places: [], lastPlaces });
    this.sent.set(saleId, text);
  }
}
