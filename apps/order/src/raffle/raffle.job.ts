import { Database, gaugeFrom, inTurn, Job, type ForEach } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { PlaceWinnersOrders } from './place-winners-orders.js';
import { RaffleDraw } from './raffle-draw.js';
import { takesNoEntries, unfinishedRaffles, type Raffle } from './raffle-row.js';
import { NotifyLosers } from './notify-losers.js';

/** Transactions of one kind for one raffle in one run. Then the outbox's other messages have their turn. */
const batchesMax = 10;
/** While a draw waits, the job runs every few seconds at least. So older readings are out of date. */
const staleMs = 30_000;

const drawWaiting = gaugeFrom(
  'floodgate_raffle_draw_waiting_seconds',
  'By how much the draw of a raffle is past the time of its round, or its list past the time to close it and have it stamped.',
  'sale',
);

/** Moves raffles on: closing, draw, grants and results. Each step finds its work in the tables, so any instance can continue it. */
@Injectable()
export class RaffleJob {
  constructor(
    private readonly database: Database,
    private readonly draws: RaffleDraw,
    private readonly winnersOrders: PlaceWinnersOrders,
    private readonly losers: NotifyLosers,
  ) {}

  /** `DueRafflesJob` wakes it while a raffle has work. Raffles don't wait for each other. */
  @Job({ name: 'raffles' })
  async run(stopping: AbortSignal, forEach: ForEach = inTurn): Promise<void> {
    const raffles = await unfinishedRaffles(this.database);
    showWaiting(raffles, (raffle) => this.draws.dueAtMs(raffle));
    await forEach(
      raffles,
      ({ saleId }) => saleId,
      (raffle) => this.advance(raffle, stopping),
    );
  }

  private async advance(raffle: Raffle, stopping: AbortSignal): Promise<void> {
    const { saleId } = raffle;
    if (raffle.isOver) return this.notify(saleId, 'over', stopping);
    if (!takesNoEntries(raffle)) return;
    if (!raffle.closedAt) return this.draws.close(raffle);
    if (!raffle.drawnAt && !(await this.draws.draw(raffle))) return;
    let result = await this.winnersOrders.run(saleId);
    for (
      let batches = 1;
      ['placed', 'skipped'].includes(result) && batches < batchesMax && !stopping.aborted;
      batches++
    )
      result = await this.winnersOrders.run(saleId);
    // An entry that is about to win must not be told that it has lost.
    if (result === 'none' && raffle.toldUntil !== null) await this.notify(saleId, 'drawn', stopping);
  }

  private async notify(saleId: string, step: Raffle['telling'], stopping: AbortSignal): Promise<void> {
    for (let batches = 0; batches < batchesMax && !stopping.aborted; batches++)
      if (!(await this.losers.notify(saleId, step))) return;
  }
}

function showWaiting(raffles: readonly Raffle[], dueAtMs: (raffle: Raffle) => number): void {
  const readAtMs = performance.now();
  const waiting = raffles
    .filter(({ drawnAt, isOver }) => !drawnAt && !isOver)
    .map((raffle) => [{ sale: raffle.saleId }, Math.max(0, raffle.nowMs - dueAtMs(raffle)) / 1_000] as const);
  drawWaiting.read = () => (performance.now() - readAtMs < staleMs ? waiting : []);
}
