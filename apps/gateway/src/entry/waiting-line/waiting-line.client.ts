import { Injectable } from '@nestjs/common';
import { drawnNumber, pseudonymOf, type Refusal, type SaleDocument } from '@floodgate/contracts';
import { Batchers } from '@floodgate/platform';
import { Backlog } from '../../limits/backlog.js';
import { TokenBuckets } from '../../limits/token-buckets.js';
import { isRefusal, Services, NoResponseError } from '../../services.js';
import { Switches } from '../../switches/switches.js';
import { WaitingLines } from '../../sale-cache/waiting-lines.js';

/** Time-out for joining a line. It is long, because buyers join long before their turn. */
const timeoutMs = 3_000;
/**
 * Shortest time between two batches while a line calls buyers. Newcomers wait for much longer anyway, and most of a
 * batch's cost does not depend on its length.
 */
const paceMs = 150;

interface Joining {
  document: SaleDocument;
  pseudonym: string;
  drawn: number;
}

/** Requests numbers in the waiting lines from seckill, for many buyers at once. */
@Injectable()
export class WaitingLineClient {
  private readonly letIn = new TokenBuckets(1_024);
  private readonly batchers = new Batchers<[saleId: string], Joining, number>((_, all) => this.request(all), {
    sizeMax: 500,
    batchesInFlightMax: 2,
    paceMs: () => (this.waitingLines.areCalling ? paceMs : 0),
  });

  constructor(
    private readonly services: Services,
    private readonly waitingLines: WaitingLines,
    private readonly switches: Switches,
    private readonly backlog: Backlog,
  ) {}

  /**
   * Whether a buyer needs a number after the opening. While no buyer waits, this gateway admits buyers without a
   * number, at up to half the speed of the line. A sale without a line gets one when buyers are refused because of
   * overload.
   * @param knows whether the buyer's client supports waiting lines
   */
  mustWait(saleId: string, knows: boolean): boolean {
    const waitingLine = this.waitingLines.of(saleId);
    if (!waitingLine) return knows && this.backlog.isOverloaded;
    if (waitingLine.last > waitingLine.counter) return true;
    const perSecond = Math.max(2, waitingLine.perSecond / 2);
    return this.letIn.take(saleId, perSecond * 60, Math.ceil(perSecond), performance.now()) > 0;
  }

  /** @returns the account's number, 0 if it takes part in the draw */
  async join(document: SaleDocument, accountId: string): Promise<{ number: number; pseudonym: string } | Refusal> {
    const pseudonym = pseudonymOf(document.ridSecret, accountId);
    const waitingLine = this.waitingLines.of(document.saleId);
    const draw = waitingLine ? this.waitingLines.drawOf(document, waitingLine) : null;
    const drawn = draw ? drawnNumber(draw.key, pseudonym, draw.joined) : 0;
    try {
      const number = await this.batchers.request([document.saleId], { document, pseudonym, drawn });
      return { number: number || drawn, pseudonym };
    } catch (error) {
      if (!(error instanceof NoResponseError)) throw error;
      return error.refusal;
    }
  }

  drawAtMs(document: SaleDocument): number {
    return this.waitingLines.drawAtMs(document, this.switches.values['line.draw-seconds']);
  }

  private async request(all: Joining[]): Promise<number[]> {
    const { document } = all[0]!;
    const { saleId, opensAtMs, closesAtMs } = document;
    const { joined = 0, last = 0 } = this.waitingLines.of(saleId) ?? {};
    const response = await this.services.request(
      'join-line',
      {
        saleId,
        drawAtMs: this.drawAtMs(document),
        opensAtMs,
        closesAtMs,
        joined,
        last,
        accounts: all.map(({ pseudonym, drawn }) => ({ pseudonym, drawn })),
      },
      timeoutMs,
    );
    if (isRefusal(response)) throw new NoResponseError(response);
    return response.value.numbers;
  }
}
