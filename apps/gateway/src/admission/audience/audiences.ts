import { Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import {
  memberHashes,
  refuse,
  unpackHashes,
  waitlistLimitMs,
  type ResponseOf,
  type Refusal,
  type SaleDocument,
} from '@floodgate/contracts';
import { Shutdown } from '@floodgate/platform';
import { PlatformClock } from '../../sale-cache/platform-clock.js';
import { SaleCatalogue } from '../../sale-cache/sale-catalogue.js';
import { repeat } from '../../repeat.js';
import { Services, isRefusal } from '../../services.js';
import { Audience } from './audience.js';

const followMs = 1_000;
/** The audiences of current sales, in memory, so that an attempt needs no request to promotion. */
@Injectable()
export class Audiences implements OnApplicationBootstrap {
  private readonly loaded = new Map<string, Audience>();
  private readonly loading = new Map<string, Promise<boolean>>();
  private readonly guests = new Map<string, { current: Promise<boolean> | null; next: Promise<boolean> | null }>();

  constructor(
    private readonly services: Services,
    private readonly catalogue: SaleCatalogue,
    private readonly clock: PlatformClock,
    private readonly shutdown: Shutdown,
  ) {}

  onApplicationBootstrap(): void {
    repeat(this.shutdown, 'audiences', async () => {
      await this.followAll();
      return { pauseMs: followMs };
    });
  }

  /** Whether the account may buy. Null while the audience is not loaded. */
  has(document: SaleDocument, accountId: string): boolean | null {
    if (!document.audience) return true;
    const audience = this.loaded.get(document.saleId);
    if (!audience) return null;
    return memberHashes(document, accountId).some((hash) => audience.has(hash));
  }

  /**
   * Makes {@link has} reliable for this account: loads the audience, or guests who joined at another gateway.
   * @returns the refusal if promotion does not answer
   */
  async settle(document: SaleDocument, accountId: string): Promise<Refusal | null> {
    const known = this.has(document, accountId);
    if (known || (known === false && !document.audience?.byCode)) return null;
    const isCurrent = known === null ? await this.follow(document) : await this.fetchGuests(document.saleId);
    return isCurrent ? null : refuse('UNAVAILABLE', 'audience-unknown');
  }

  /** Updates all audiences, and drops those of ended sales. */
  async followAll(): Promise<void> {
    const nowMs = this.clock.nowOrLocalMs();
    const sales = [...this.catalogue.all()].filter((sale) => sale.audience && waitlistLimitMs(sale) > nowMs - pastMs);
    const current = new Set(sales.map(({ saleId }) => saleId));
    for (const known of [this.loaded, this.guests])
      for (const saleId of known.keys()) if (!current.has(saleId)) known.delete(saleId);
    for (const document of sales) {
      if (this.shutdown.stopping.aborted) return;
      await this.follow(document);
    }
  }

  private async follow(document: SaleDocument): Promise<boolean> {
    const { saleId, audience } = document;
    if (!this.loaded.has(saleId) && !(await this.load(saleId))) return false;
    return audience?.byCode ? this.fetchGuests(saleId) : true;
  }

  private load(saleId: string): Promise<boolean> {
    return this.loading.getOrInsertComputed(saleId, () =>
      this.readMembers(saleId).finally(() => this.loading.delete(saleId)),
    );
  }

  private async readMembers(saleId: string): Promise<boolean> {
    const pages: Float64Array[] = [];
    for (let after: number | null = -1; after !== null;) {
      const page: ResponseOf<'list-audience'> | Refusal = await this.services.request('list-audience', {
        saleId,
        after,
      });
      if (isRefusal(page)) return false;
      pages.push(unpackHashes(page.hashes));
      after = page.next;
    }
    const members = new Float64Array(pages.reduce((sum, page) => sum + page.length, 0));
    let at = 0;
    for (const page of pages) {
      members.set(page, at);
      at += page.length;
    }
    this.loaded.set(saleId, new Audience(members));
    return true;
  }

  /** Calls during a request share the next request, because the running one may miss guests who joined after it began. */
  private fetchGuests(saleId: string): Promise<boolean> {
    const requests = this.guests.getOrInsert(saleId, { current: null, next: null });
    if (!requests.current) {
      requests.current = this.readGuests(saleId).finally(() => {
        requests.current = null;
      });
      return requests.current;
    }
    requests.next ??= requests.current.then(() => {
      requests.next = null;
      return this.fetchGuests(saleId);
    });
    return requests.next;
  }

  private async readGuests(saleId: string): Promise<boolean> {
    for (;;) {
      const audience = this.loaded.get(saleId);
      if (!audience) return false;
      const page = await this.services.request('list-guests', { saleId, after: audience.guestsTo });
      if (isRefusal(page)) return false;
      audience.remove(page.removed);
      audience.addGuests(page.hashes, page.last);
      if (!page.more) return true;
    }
  }
}

/** Audiences are kept this long after a sale and its waitlist end. */
const pastMs = 3_600_000;
