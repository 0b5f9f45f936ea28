import { Injectable } from '@nestjs/common';
import { accept, refuse, type Outcome, type RequestOf, type SaleDocument } from '@floodgate/contracts';
import { EntryTokens } from '../entry/entry-token.js';
import { Turns } from '../entry/waiting-line/turns.js';
import { WaitingLineClient } from '../entry/waiting-line/waiting-line.client.js';
import { WaitingLines } from '../sale-cache/waiting-lines.js';
import { isRefusal } from '../services.js';

type PlaceInLine = NonNullable<RequestOf<'make-wish'>['line']>;

/** Finds the numbers in the waiting line by which the waitlist is ordered. */
@Injectable()
export class LineNumbers {
  constructor(
    private readonly waitingLines: WaitingLines,
    private readonly client: WaitingLineClient,
    private readonly entryTokens: EntryTokens,
    private readonly turns: Turns,
  ) {}

  /**
   * The number in the buyer's token counts, because only the token has it after the loss of Redis. A buyer without a place joins the
   * line. The order service checks whether the place is used up.
   * @returns null if the sale has no line
   */
  async find(document: SaleDocument, accountId: string, entryToken?: string): Promise<Outcome<PlaceInLine | null>> {
    const waitingLine = this.waitingLines.of(document.saleId);
    if (!waitingLine) return accept(null);
    const inToken = entryToken === undefined ? 0 : this.numberIn(document, accountId, entryToken);
    const place = inToken > 0 ? { number: inToken } : await this.client.join(document, accountId);
    if (isRefusal(place)) return place;
    const { number } = place;
    // The draw is not known yet. An entry without the number would lose its place for good, so the buyer must ask again.
    if (number === 0) return refuse('UNAVAILABLE', 'waiting-line-unavailable');
    return accept({ number, last: Math.max(number, waitingLine.last) });
  }

  /** 0 if the token has no number yet, or is not this account's for this sale. */
  private numberIn(document: SaleDocument, accountId: string, token: string): number {
    const claims = this.entryTokens.entryOf(token);
    const isOwn = claims?.saleId === document.saleId && claims.accountId === accountId;
    return isOwn ? this.turns.placeIn(document, token)!.number : 0;
  }
}
