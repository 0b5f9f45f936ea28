import { expectStatus, type Api } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import { inTime } from '../../support/in-time.js';
import { WaitingLineCrowd, type Habit } from './crowd.js';

export const patiently = { timeoutMs: 60_000 };
const drawSeconds = 3;

export interface DrawnSale {
  readonly id: string;
  readonly itemIds: readonly string[];
  readonly opensAtMs: number;
  readonly crowd: WaitingLineCrowd;
  /** Ends the crowd, and the sale too, because all lines share one pace. */
  close(): Promise<void>;
}

export const setPace = async (api: Api, value: number): Promise<void> =>
  void expectStatus(200, await api.admin('operator', 'PUT', '/switches/line.reservations-per-second', { value }));

/**
 * Makes a sale with one unit for each account, whose crowd has joined before the draw.
 * @param joinOthers lets further buyers join before the draw
 */
export async function drawnSale(
  gateways: readonly Api[],
  quotas: readonly number[],
  habitsOf: (itemIds: readonly string[]) => Habit[],
  joinOthers?: (saleId: string) => Promise<unknown>,
): Promise<DrawnSale> {
  const api = gateways[0]!;
  expectStatus(200, await api.admin('operator', 'PUT', '/switches/line.draw-seconds', { value: drawSeconds }));
  let tooLate: DrawnSale | undefined;
  return inTime(async (drawAtMs) => {
    await tooLate?.close();
    const opensAtMs = drawAtMs + drawSeconds * 1_000;
    const { id, items } = await api.armedSale(
      quotas.map((quota) => ({ quota })),
      { opensAt: new Date(opensAtMs).toISOString(), limits: { perAccount: 1 } },
    );
    const crowd = new WaitingLineCrowd(gateways, id);
    const close = async (): Promise<void> => {
      await crowd.close();
      await eventually(async () => expectStatus(200, await api.admin('operator', 'POST', `/sales/${id}/close`)));
    };
    const sale = { id, itemIds: items.map((item) => item.id), opensAtMs, crowd, close };
    tooLate = sale;
    // The first join fixes the time of the draw.
    for (const gateway of gateways)
      await eventually(async () => {
        const { drawAt } = expectStatus(200, await gateway.call('GET', `/v1/sales/${id}/line`));
        if (Date.parse(drawAt) !== drawAtMs) throw new Error('the gateway does not know the time of the draw yet');
      });
    await Promise.all([crowd.join(habitsOf(sale.itemIds)), joinOthers?.(id)]);
    return sale;
  });
}
