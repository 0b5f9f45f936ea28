import { Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Settings } from '../settings.js';
import { DigestStore, type DueSale } from './digest.store.js';
import { digestOf, type Figures, type Occasion } from './digest-text.js';
import { FiguresClient } from './figures.client.js';

/**
 * Sends the team a digest of each sale at the opening, every few minutes, when its stock was changed, when it is sold out, and at the end.
 * Each digest is sent once, even if the service restarts.
 */
@Injectable()
export class DigestJob {
  constructor(
    private readonly digests: DigestStore,
    private readonly figures: FiguresClient,
    private readonly settings: Settings,
  ) {}

  @Job({ name: 'digests', everyMs: 5_000 })
  async run(stopping: AbortSignal): Promise<void> {
    const due = await this.digests.due();
    const hasChannel = due.some((sale) => sale.hasChannel);
    // Without a channel for digests, no figures are needed.
    const remaining = hasChannel ? await this.figures.remaining(due.map(({ saleId }) => saleId)) : new Map();
    for (const sale of due) {
      if (stopping.aborted) return;
      await this.look(sale, hasChannel, remaining.get(sale.saleId) ?? null);
    }
  }

  private async look(sale: DueSale, hasChannel: boolean, remaining: number | null): Promise<void> {
    const opened = sale.opensAtMs <= sale.nowMs;
    const over = sale.closesAtMs <= sale.nowMs || ['ENDED', 'WITHDRAWN', 'REJECTED'].includes(sale.state);
    if (over && (!hasChannel || !opened || sale.state === 'REJECTED')) return this.digests.drop(sale.saleId);
    if (!hasChannel) return;
    if (over) return this.notify(sale, 'end', ['end'], remaining);
    const changed = sale.stockChanges === 0 ? [] : [`stock-${sale.stockChanges}`];
    const isNew = ([key]: string[]): boolean => key !== undefined && !sale.sent.includes(key);
    if (isNew(['opening'])) await this.notify(sale, 'opening', ['opening', ...changed], null);
    else if (isNew(changed)) await this.notify(sale, 'stock', changed, remaining);
    // With more stock, a sale can sell out again.
    const soldOut = ['sold-out', ...changed].join('-');
    if (remaining === 0 && !sale.releasesMore && isNew([soldOut]))
      await this.notify(sale, 'sold-out', [soldOut], remaining);
    const turn = `figures-${Math.floor((sale.nowMs - sale.opensAtMs) / this.settings.digestEveryMs)}`;
    if (turn !== 'figures-0' && !sale.takesEntries && isNew([turn]))
      await this.notify(sale, 'figures', [turn], remaining);
  }

  /** If the figures are not available, the next run tries again. The digest at the opening contains no figures. */
  private async notify(sale: DueSale, occasion: Occasion, keys: string[], remaining: number | null): Promise<void> {
    const figures: Figures | null = occasion === 'opening' ? null : await this.figures.read(sale.saleId, remaining);
    if (occasion !== 'opening' && figures === null) return;
    const link = this.settings.saleLink?.replaceAll('{saleId}', sale.saleId) ?? null;
    await this.digests.notify(sale.saleId, keys, digestOf(sale, occasion, keys[0]!, figures, link), occasion === 'end');
  }
}
