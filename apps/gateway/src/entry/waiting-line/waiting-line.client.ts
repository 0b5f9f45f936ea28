import { Injectable } from '@nestjs/common';
import { personKeyInSale, pseudonymOf, type Refusal, type RequestOf, type SaleDocument } from '@floodgate/contracts';
import { Batchers } from '@floodgate/platform';
import { Backlog } from '../../limits/backlog.js';
import { TokenBuckets } from '../../limits/token-buckets.js';
import { isRefusal, Services, NoResponseError } from '../../services.js';
import { Switches } from '../../switches/switches.js';
import { WaitingLines } from '../../sale-cache/waiting-lines.js';

/** Time-out for joining a line. It is long, because buyers join long before their turn. */
const timeoutMs = 3_000;
/** From this time before a draw, a long wait could make a buyer miss it. */
const beforeDrawMs = 1_000;

interface Joining {
  document: SaleDocument;
  account: RequestOf<'join-line'>['accounts'][number];
}

/** A person's place in the line. The number is 0 while it takes part in the draw. */
interface Place {
  number: number;
  pseudonym: string;
}

/** Requests numbers in the waiting lines from seckill, for many buyers at once. */
@Injectable()
export class WaitingLineClient {
  /** Shortest time between two batches, because most of a batch's cost does not depend on its length. */
  paceMs = { calm: 40, rush: 250 };
  private readonly letIn = new TokenBuckets(1_024);
  private readonly batchers = new Batchers<[saleId: string], Joining, Place>((_, all) => this.request(all), {
    sizeMax: 500,
    sizeEarly: 128,
    batchesInFlightMax: 2,
    paceMs: () => this.paceMs.calm,
    rushPaceMs: () => (this.waitingLines.drawsWithin(beforeDrawMs) ? 0 : this.paceMs.rush),
  });

  constructor(
    private readonly services: Services,
    private readonly waitingLines: WaitingLines,
    private readonly switches: Switches,
    private readonly backlog: Backlog,
  ) {}

  /**
   * Whether a buyer gets a number after the opening. A sale without a line gets one when buyers are refused because of overload. In a
   * sale with a line, a client that knows lines always gets the buyer's place, which decides about returned units too. Other programs are
   * admitted without a number while no buyer waits, at up to half the speed of the line.
   * @param knows whether the buyer's client supports waiting lines
   */
  mustWait(saleId: string, knows: boolean): boolean {
    const waitingLine = this.waitingLines.of(saleId);
    if (!waitingLine) return knows && this.backlog.isOverloaded;
    if (knows || waitingLine.last > waitingLine.counter) return true;
    const perSecond = Math.max(2, waitingLine.perSecond / 2);
    return this.letIn.take(saleId, perSecond * 60, Math.ceil(perSecond), performance.now()) > 0;
  }

  /** Returns the place of the account's person. One who has none, or has used it, gets the next number. */
  async join(document: SaleDocument, accountId: string): Promise<Place | Refusal> {
    const entrant = (key: string): Joining['account'] => {
      const pseudonym = pseudonymOf(document.ridSecret, key);
      return { pseudonym, drawn: this.waitingLines.drawnNumberOf(document, pseudonym) ?? 0 };
    };
    const person = personKeyInSale(document, accountId);
    const account = person === accountId ? entrant(person) : { ...entrant(accountId), ofPerson: entrant(person) };
    try {
      return await this.batchers.request([document.saleId], { document, account });
    } catch (error) {
      if (!(error instanceof NoResponseError)) throw error;
      return error.refusal;
    }
  }

  drawAtMs(document: SaleDocument): number {
    return this.waitingLines.drawAtMs(document, this.switches.values['line.draw-seconds']);
  }

  private async request(all: Joining[]): Promise<Place[]> {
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
        accounts: all.map(({ account }) => account),
      },
      timeoutMs,
    );
    if (isRefusal(response)) throw new NoResponseError(response);
    const ofPersons = new Set(response.value.ofPersons);
    return response.value.numbers.map((number, at) => {
      const { account } = all[at]!;
      const { pseudonym, drawn } = ofPersons.has(at) ? account.ofPerson! : account;
      return { number: number || drawn, pseudonym };
    });
  }
}
