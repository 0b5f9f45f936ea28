import {
  audienceHash,
  personKeyInSale,
  unpackHashes,
  type ResponseOf,
  type Refusal,
  type SaleDocument,
} from '@floodgate/contracts';
import { Injectable } from '@nestjs/common';
import { PlatformClock } from '../sale-cache/platform-clock.js';
import { isRefusal, Services } from '../services.js';

/** The order service is asked at most this often for each sale. */
const retryMs = 1_000;

interface Buyers {
  hashes: ReadonlySet<number>;
  /** The platform's time before the order service was asked. */
  atMs: number;
  closesAtMs: number;
}

/**
 * Who has bought in the other sessions of an activity in which each buyer can buy in one session only. It is known as
 * soon as the session is open and the earlier ones are over. Until then nobody can buy, so that no buyer gets units in
 * two sessions.
 */
@Injectable()
export class SessionBuyers {
  private readonly known = new Map<string, Buyers>();
  private readonly loading = new Map<string, Promise<null>>();
  private readonly requestedAtMs = new Map<string, number>();

  constructor(
    private readonly services: Services,
    private readonly clock: PlatformClock,
  ) {}

  check(document: SaleDocument, accountId: string): 'clear' | 'other-session' | 'not-settled' {
    const { saleId, activity, opensAtMs } = document;
    if (!activity?.oneSessionPerBuyer) return 'clear';
    const buyers = this.known.get(saleId);
    // Buyers that were read before the opening may be incomplete.
    if (!buyers || buyers.atMs < opensAtMs) return 'not-settled';
    const hash = audienceHash(activity.id, personKeyInSale(document, accountId));
    return buyers.hashes.has(hash) ? 'other-session' : 'clear';
  }

  /** Makes {@link check} current for this account. Returns null if nothing has to be read: a buyer's order may have been closed since. */
  settle(document: SaleDocument, accountId: string): Promise<null> | null {
    if (this.check(document, accountId) === 'clear') return null;
    const { saleId, opensAtMs } = document;
    const loading = this.loading.get(saleId);
    if (loading) return loading;
    const nowMs = this.clock.nowOrLocalMs();
    if (nowMs < opensAtMs || performance.now() - (this.requestedAtMs.get(saleId) ?? -Infinity) < retryMs) return null;
    this.requestedAtMs.set(saleId, performance.now());
    const load = this.load(document, nowMs).finally(() => this.loading.delete(saleId));
    this.loading.set(saleId, load);
    return load;
  }

  private async load({ saleId, activity, closesAtMs, personRule }: SaleDocument, atMs: number): Promise<null> {
    const hashes = new Set<number>();
    for (let after: string | null = ''; after !== null;) {
      const page: ResponseOf<'list-session-buyers'> | Refusal = await this.services.request('list-session-buyers', {
        activityId: activity!.id,
        saleId,
        personRule,
        after,
      });
      if (isRefusal(page) || !page.isSettled) return null;
      for (const hash of unpackHashes(page.hashes)) hashes.add(hash);
      after = page.next;
    }
    for (const [id, { closesAtMs: endMs }] of this.known) if (endMs < atMs) this.known.delete(id);
    this.known.set(saleId, { hashes, atMs, closesAtMs });
    return null;
  }
}
