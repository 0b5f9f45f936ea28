import { Injectable } from '@nestjs/common';
import {
  isFirstCome,
  isRaffle,
  isRehearsal,
  isVirtualBuyer,
  refuse,
  type Refusal,
  type SaleDocument,
} from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { SaleCacheRefresher } from '../sale-cache/sale-cache-refresher.js';
import { refusalIfClosed, refusalOutsideWindow } from '../sale-cache/sale-window.js';
import { Sales } from '../sale-cache/sales.js';
import type { OperationResult, DirectCall } from '../openapi/operation.decorator.js';
import { isRefusal } from '../services.js';
import { SolutionCheck } from './challenge/solution-check.js';
import { Eligibility } from './eligibility.js';
import { entryTokenLifeMs, EntryTokens } from './entry-token.js';
import { LineClient } from './token-clients/line.client.js';

/** Gives buyers the token that a reservation needs, with a number in the waiting line if they must wait. */
@Injectable()
export class IssueEntryToken {
  constructor(
    private readonly sales: Sales,
    private readonly refresher: SaleCacheRefresher,
    private readonly entryTokens: EntryTokens,
    private readonly solutions: SolutionCheck,
    private readonly lineClient: LineClient,
    private readonly eligibility: Eligibility,
  ) {}

  /**
   * All buyers request an entry token at the same time, so the gateway makes it from data in memory. It asks other services
   * only for sales with challenges or a waiting line, in batches.
   */
  async issue(call: DirectCall<'createEntryToken'>): Promise<OperationResult> {
    const { path, actor, body } = call;
    const saleId = path.saleId;
    const document = this.sales.catalogue.get(saleId) ?? (await this.sales.catalogue.find(saleId));
    if (isRefusal(document)) return document;
    if (isRehearsal(saleId) && !isVirtualBuyer(saleId, actor.accountId))
      return refuse('SALE_NOT_FOUND', 'sale-not-found');
    if (!this.sales.saleCache.trustedLanes(document) && document.state !== 'APPROVED')
      await this.refresher.refreshSale(saleId);
    const nowMs = await this.sales.nowForEntry(document);
    if (nowMs === null) return refuse('UNAVAILABLE', 'platform-starting');
    // A raffle has no waiting line. Its token only shows that the challenge is solved.
    const mayHaveQueue = !isRaffle(document) && !isFirstCome(document);
    const joins = mayHaveQueue && body?.join === true;
    const closed = this.refusalByState(document, nowMs);
    const joinsEarly = joins && closed?.code === 'SALE_NOT_OPEN';
    const refusal =
      (joinsEarly ? null : closed) ??
      (document.challenge === 'none'
        ? null
        : await this.solutions.refusalInSale(body?.solution, document, actor.accountId, nowMs));
    if (refusal) return refusal;
    if (joinsEarly || (mayHaveQueue && this.lineClient.mustWait(saleId, joins))) {
      const notReady = await this.eligibility.ready(document, actor.accountId);
      if (notReady) return notReady;
      if (!this.eligibility.check('entry-token', document, actor.accountId))
        return this.giveNumber(document, actor.accountId, nowMs);
      // A number would hold units back from those who may buy. Released clients expect the reason from the reservation, not from here.
      if (closed) return closed;
    }
    const expiresMs = Math.min(nowMs + entryTokenLifeMs, document.closesAtMs);
    const token = this.entryTokens.issue({
      saleId,
      accountId: actor.accountId,
      // A token from before the opening must stay valid if the opening is brought forward.
      notBeforeMs: Math.min(document.opensAtMs, nowMs),
      expiresMs,
    });
    return { ok: true, value: { token, expiresAt: isoTime(expiresMs), line: null, now: this.now() } };
  }

  private refusalByState(document: SaleDocument, nowMs: number): Refusal | null {
    const lanes = this.sales.saleCache.trustedLanes(document) ?? [];
    if (isRaffle(document)) return refusalOutsideWindow(document, lanes, nowMs);
    const closed = refusalIfClosed(document, lanes, nowMs);
    // Pages hold a token while they wait for the opening or the end of a pause, so that the tap is a single request.
    return isFirstCome(document) && closed?.code !== 'SALE_ENDED' ? null : closed;
  }

  /**
   * Gives the account a number in the waiting line. The token is valid for the whole wait: its number says when the
   * account may reserve.
   */
  private async giveNumber(document: SaleDocument, accountId: string, nowMs: number): Promise<OperationResult> {
    const place = await this.lineClient.join(document, accountId);
    if (isRefusal(place)) return place;
    const { number, pseudonym, drawAtMs } = place;
    const { saleId, opensAtMs: notBeforeMs, closesAtMs: expiresMs } = document;
    const token = this.entryTokens.issue({
      saleId,
      accountId,
      notBeforeMs,
      expiresMs,
      number,
      pseudonym,
      joinedAtMs: nowMs,
    });
    const line = { number: number || null, pseudonym, drawAt: isoTime(drawAtMs) };
    return { ok: true, value: { token, expiresAt: isoTime(document.closesAtMs), line, now: this.now() } };
  }

  /** Pages set their clocks by it, so it is read last, after all waiting. */
  private now(): string {
    return isoTime(this.sales.clock.nowOrLocalMs());
  }
}
