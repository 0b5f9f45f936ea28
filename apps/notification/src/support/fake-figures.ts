import { accept, refuse, type RequestOf, type ResponseOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller, Module } from '@nestjs/common';

export const openedAtMs = Date.now() - 10_000;
/** The figures that the simulated services order and seckill return, by sale. */
export const figures = new Map<
  string,
  { reserved: number; remaining: number; isAway?: boolean; wasSoldOut?: boolean; leftoversAtMs?: number }
>();
const leftoversOf = (saleId: string): number[] => [figures.get(saleId)!.leftoversAtMs ?? []].flat();

@Controller()
class FakeOthers {
  @Answers('get-sale-report')
  report({ saleId }: RequestOf<'get-sale-report'>): ResponseOf<'get-sale-report'> {
    const known = figures.get(saleId);
    if (!known || known.isAway) return refuse('UNAVAILABLE', 'service-unavailable');
    return accept({
      saleId,
      funnel: { reserved: known.reserved, ordered: 9, paid: 5, open: 3, released: 1, 'payment-timeout': 1 },
      soldOutAt: known.remaining === 0 || known.wasSoldOut ? new Date(openedAtMs + 1_500).toISOString() : null,
      amount: { amount: 995, currency: 'GBP' },
      percentiles: { 'reservation to order p99 ms': 42 },
      items: [],
      startedAt: null,
      perSecond: [],
    });
  }

  @Answers('getSaleOverview')
  overview(): ResponseOf<'getSaleOverview'> {
    const total = { entered: 44, waiting: 33, units: 8, awaitingPayment: 3, paid: 5, expired: 1, left: 0 };
    return accept({ status: 'needs-stock', total, items: [{ title: 'Phone', ...total }] } as never);
  }

  @Answers('get-board')
  stockUpdate({ saleIds }: RequestOf<'get-board'>): ResponseOf<'get-board'> {
    const lanes = (saleIds ?? []).flatMap((saleId) =>
      figures.has(saleId)
        ? [
            {
              saleId,
              lane: 0,
              epoch: 1,
              version: 1,
              state: 'ARMED' as const,
              selling: true,
              atMs: 1,
              whole: true,
              admittedFrom: 0,
              admitted: [],
              items: [
                [`${saleId}-1`, figures.get(saleId)!.remaining, 0, ...leftoversOf(saleId)] as [string, number, number],
              ],
            },
          ]
        : [],
    );
    return { atMs: 1, lanes };
  }
}

@Module({ controllers: [FakeOthers] })
export class WithOthers {}
