import { serviceActor, type RequestOf } from '@floodgate/contracts';
import { RequestClient, unlessSilent } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { Figures } from './digest-text.js';

const reader = serviceActor('notification');
const reportMs = 15_000;
const stockTimeoutMs = 2_000;
const salesPerRequestMax = 100;

/** Reads the figures of a sale from the other services. If one does not answer, the next run of the job asks again. */
@Injectable()
export class FiguresClient {
  constructor(private readonly client: RequestClient) {}

  /** Null while the order service does not answer. */
  async read(saleId: string, remaining: number | null): Promise<Figures | null> {
    const report = await unlessSilent(
      this.client.request('get-sale-report', { actor: reader, saleId }, { timeoutMs: reportMs }),
    );
    if (!report?.ok) return null;
    const call: object = { actor: reader, nowMs: Date.now(), path: { id: saleId }, query: {}, headers: {} };
    const overview = await unlessSilent(
      this.client.request('getSaleOverview', call as RequestOf<'getSaleOverview'>, { timeoutMs: reportMs }),
    );
    return { report: report.value, overview: overview?.ok ? overview.value : null, remaining };
  }

  /**
   * The free units of the sales by Redis, which cost less than the report. Unknown ones are missing, for example while
   * a lane is being loaded.
   */
  async remaining(saleIds: readonly string[]): Promise<Map<string, number>> {
    const left = new Map<string, number>();
    for (let at = 0; at < saleIds.length; at += salesPerRequestMax) {
      const part = saleIds.slice(at, at + salesPerRequestMax);
      const stockUpdate = await unlessSilent(
        this.client.request('get-board', { saleIds: part, known: 'all' }, { timeoutMs: stockTimeoutMs }),
      );
      for (const [saleId, lanes] of Map.groupBy(stockUpdate?.lanes ?? [], (lane) => lane.saleId)) {
        const items = lanes.flatMap((lane) => lane.items);
        const units = items.reduce((sum, [, available]) => sum + available, 0);
        // An empty session that expects leftovers hasn't sold out, and nobody knows yet how many units it has.
        const isAwaiting = units === 0 && items.some(([, , , leftoversAtMs]) => leftoversAtMs);
        if (lanes.every(({ selling }) => selling) && !isAwaiting) left.set(saleId, units);
      }
    }
    return left;
  }
}
