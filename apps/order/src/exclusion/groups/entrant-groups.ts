import { may, type Actor, type Schema } from '@floodgate/contracts';
import { Database, isoTime } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import QuickLRU from 'quick-lru';
import { QueueSales } from '../../queue/state/queue-sales.js';
import { isSharedProvider, registrableDomainOf } from '../domains.js';
import { groupSizeMin, readAccounts, readSizes, readTallies, type SaleSize } from './entrants-sql.js';
import { unusualGroupsOf } from './unusual-groups.js';

type SaleGroups = Schema<'SaleEntrantGroups'>;

/** Up to this many entries take only milliseconds to group. */
const smallSaleMax = 2_000;
const keptMs = 300_000;
/** Not zero, because a shop's risk system may exclude accounts all the time. */
const keptAfterExclusionMs = 20_000;

interface Kept {
  view: SaleGroups;
  startedAtMs: number;
  exclusionChanges: number;
  failure?: unknown;
}

/**
 * Groups entrants when staff ask, so that entering maintains no counter or index. The to-do list asks every minute, so a large sale is
 * answered from its last count, which is renewed in the background.
 */
@Injectable()
export class EntrantGroups {
  private readonly kept = new QuickLRU<string, Kept>({ maxSize: 500 });
  /** Large sales take turns, which leaves the other connections to buyers. */
  private lastCount: Promise<void> = Promise.resolve();

  constructor(
    private readonly database: Database,
    private readonly sales: QueueSales,
  ) {}

  async list(actor: Actor, saleIds: readonly string[], nowMs: number): Promise<SaleGroups[]> {
    const views: SaleGroups[] = [];
    for (const size of await readSizes(this.database, saleIds, smallSaleMax + 1)) {
      const sale = size.entries >= groupSizeMin && (await this.sales.find(size.saleId));
      if (!sale || !may(actor, 'see', sale)) continue;
      views.push(size.entries > smallSaleMax ? this.recall(size, nowMs) : await this.count(size.saleId, nowMs));
    }
    return views;
  }

  /** Null for someone else's sale. Empty unless the name is a group's, so this can't list everyone at a large provider. */
  async accounts(actor: Actor, saleId: string, name: string): Promise<string[] | null> {
    const sale = await this.sales.find(saleId);
    if (!sale || !may(actor, 'sell', sale)) return null;
    if (!name.includes('.')) return readAccounts(this.database, saleId, 'network', name);
    // `LIKE` would take `_` and `%` for wildcards.
    const isGroup = !/[_%]/.test(name) && registrableDomainOf(name) === name && !isSharedProvider(name);
    return isGroup ? readAccounts(this.database, saleId, 'domain', name) : [];
  }

  private recall({ saleId, exclusionChanges }: SaleSize, nowMs: number): SaleGroups {
    const last = this.kept.get(saleId);
    const isUnchanged = last?.exclusionChanges === exclusionChanges && !last.failure;
    if (last && (last.view.isCounting || nowMs - last.startedAtMs < (isUnchanged ? keptMs : keptAfterExclusionMs))) {
      if (last.failure) throw last.failure;
      return last.view;
    }
    const view = { saleId, entrants: 0, groups: [], countedAt: null, ...last?.view, isCounting: true };
    const renewed: Kept = { view, startedAtMs: nowMs, exclusionChanges };
    this.kept.set(saleId, renewed);
    this.lastCount = this.lastCount.then(() => this.renew(renewed));
    return view;
  }

  private async renew(kept: Kept): Promise<void> {
    try {
      kept.view = await this.count(kept.view.saleId, kept.startedAtMs);
    } catch (error) {
      kept.view = { ...kept.view, isCounting: false };
      kept.failure = error;
    }
  }

  private async count(saleId: string, nowMs: number): Promise<SaleGroups> {
    const counts = await unusualGroupsOf(await readTallies(this.database, saleId));
    return { saleId, ...counts, countedAt: isoTime(nowMs), isCounting: false };
  }
}
