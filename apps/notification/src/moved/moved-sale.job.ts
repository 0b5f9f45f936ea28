import { InfrastructureError, isoTime, Job, RequestClient } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { saleReader } from '../sale/sale.store.js';
import { Settings } from '../settings.js';
import { TeamMessageStore } from '../team/team-message.store.js';
import { QueueUpdates } from './queue-updates.js';
import { MovedSaleStore, type MovedSale } from './moved-sale.store.js';

/**
 * Tells the team and the buyers in the waiting line if a sale was moved, or called off before its opening. Changes that follow each other
 * within moments are one message. If the service stops meanwhile, the next run continues, and nobody is told twice.
 */
@Injectable()
export class MovedSaleJob {
  constructor(
    private readonly sales: MovedSaleStore,
    private readonly client: RequestClient,
    private readonly team: TeamMessageStore,
    private readonly line: QueueUpdates,
    private readonly settings: Settings,
  ) {}

  @Job({ name: 'moved-sales', everyMs: 3_000, watches: ['digest_sale'] })
  async run(stopping: AbortSignal): Promise<void> {
    for (const sale of await this.sales.due()) {
      if (stopping.aborted) return;
      if (!(await this.notify(sale, stopping))) continue;
      await this.sales.finish(sale);
    }
  }

  /** @returns whether everybody was told */
  private async notify(sale: MovedSale, stopping: AbortSignal): Promise<boolean> {
    const { saleId, movedIn, state, opensAtMs, closesAtMs, toldOpensAtMs, toldClosesAtMs, nowMs } = sale;
    const isCalledOff = state === 'WITHDRAWN';
    const lines = isCalledOff
      ? ['it will not open']
      : [
          ...(opensAtMs === toldOpensAtMs ? [] : [`opens ${isoTime(opensAtMs)}, not ${isoTime(toldOpensAtMs)}`]),
          ...(closesAtMs === toldClosesAtMs ? [] : [`ends ${isoTime(closesAtMs)}, not ${isoTime(toldClosesAtMs)}`]),
        ];
    // The last change has restored the times that people know.
    if (lines.length === 0) return true;
    const title = sale.title ?? (await this.titleOf(saleId));
    const occasion = `moved:${saleId}:${movedIn}`;
    const update = { occasion, title: `${isCalledOff ? 'WITHDRAWN' : 'TIME CHANGED'}: ${title}`, lines, link: null };
    await this.team.addAll('digests', [update]);
    // Buyers know the closing time only from the pages, which show the new one.
    if ((!isCalledOff && opensAtMs === toldOpensAtMs) || Math.max(opensAtMs, toldOpensAtMs) <= nowMs) return true;
    const kind = isCalledOff ? 'called-off' : 'moved';
    const link = this.settings.reminders?.saleLink.replaceAll('{saleId}', saleId) ?? null;
    return this.line.notify({ saleId, version: movedIn, title, kind, opensAtMs, toldOpensAtMs }, link, stopping);
  }

  private async titleOf(saleId: string): Promise<string> {
    const sale = await this.client.request('get-sale', { actor: saleReader, saleId, nowMs: Date.now() });
    if (!sale.ok) throw new InfrastructureError(`the title of the sale ${saleId} is not known yet`);
    return sale.value.title;
  }
}
