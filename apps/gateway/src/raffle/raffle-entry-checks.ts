import { Injectable } from '@nestjs/common';
import { isRaffle, refuse, refuseNoRaffle, type Refusal, type SaleDocument, type Schema } from '@floodgate/contracts';
import { refusalOutsideWindow } from '../sale-cache/sale-window.js';
import { Sales } from '../sale-cache/sales.js';
import { Eligibility } from '../admission/eligibility.js';
import { EntryTokens } from '../admission/entry-token.js';
import { refusalAt } from '../admission/gates.js';
import { rateLimited } from '../http/rate-limited.js';
import { AttemptLimits } from '../limits/attempt-limits.js';

/** Decides who may enter a raffle: the same people as may buy. The order service checks the closing of the list and its limits. */
@Injectable()
export class RaffleEntryChecks {
  constructor(
    private readonly sales: Sales,
    private readonly eligibility: Eligibility,
    private readonly entryTokens: EntryTokens,
    private readonly limits: AttemptLimits,
  ) {}

  /** Checks in the same order as for a reservation. An entry that passes counts for the sale's rate limits. */
  async refusal(
    document: SaleDocument,
    accountId: string,
    body: Schema<'RaffleEntryRequest'>,
  ): Promise<Refusal | null> {
    if (!isRaffle(document)) return refuseNoRaffle();
    const nowMs = await this.sales.nowForEntry(document);
    if (nowMs === null) return refuse('UNAVAILABLE', 'platform-starting');
    const refusal =
      refusalOutsideWindow(document, this.sales.saleCache.lanesOf(document.saleId), nowMs) ??
      this.tokenRefusal(document, accountId, body.entryToken, nowMs) ??
      (await this.eligibility.ready(document, accountId));
    if (refusal) return refusal;
    const ineligible = this.eligibility.check('raffle', document, accountId);
    if (ineligible) return refusalAt(ineligible);
    if (!document.items.some(({ itemId }) => itemId === body.itemId))
      return refuse('ITEM_NOT_FOUND', 'item-not-in-sale', { itemId: body.itemId });
    const exceeded = this.limits.count(document, accountId);
    return exceeded && rateLimited(exceeded);
  }

  /** An entry token shows that the account has solved the challenge. */
  private tokenRefusal(
    { saleId, challenge }: SaleDocument,
    accountId: string,
    token: string | undefined,
    nowMs: number,
  ): Refusal | null {
    if (challenge === 'none') return null;
    if (token === undefined) return refuse('ENTRY_TOKEN_INVALID', 'entry-token-needed');
    const state = this.entryTokens.check(token, saleId, accountId, nowMs);
    if (state === 'valid') return null;
    return refusalAt(state === 'forged' ? 'entry-token-forged' : 'entry-token-expired');
  }
}
