import type { Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { OrderStore } from '../../purchase/order/order.store.js';
import { CheckInventory } from '../../purchase/steps/check-inventory.js';
import type { Grant } from '../state/grant-sql.js';
import { lockQueue, rankedUpTo, saveQueue, type Queue } from '../state/queue-row.js';
import { servedUntilMs, type QueueSale } from '../state/queue-sales.js';
import { QueueSettings } from '../state/queue-settings.js';
import { TokenClients, type TokenClaims } from '../token-clients/token-clients.js';
import { Allocation } from './allocation.js';
import { preferIndexScans, readNeeds, type Need } from './candidate-sql.js';
import {
  answerRetries,
  rankAttempts,
  withProspects,
  type DirectAttempt,
  type DirectResults,
} from './direct-attempts.js';
import { AllocationChecks } from './allocation-checks.js';
import { RankWalk } from './rank-walk.js';
import { recordRound } from './record-round.js';
import { budgetOf, grantsPerRound, isSelling } from './round-budget.js';
import { lockRoundStock, type RoundStock } from './round-stock.js';

/** The most grants that may wait for their orders: enough to keep the order path busy, but a limit for when that path is down. */
const pendingMax = 4_000;

export interface RoundResult {
  /** The sale and the grants of its entries, which still have to be sent to Redis. */
  toSend: { sale: QueueSale; grants: Grant[] } | null;
  /** An attempt without a result has to wait. */
  results: DirectResults;
  /**
   * `more`: another round can start at once. `waiting`: time alone will change something. `stalled`: entries could win, but the platform
   * is not ready. `skipping`: only ineligible entries are left for the free units. `idle`: nothing happens until something changes.
   */
  state: 'more' | 'waiting' | 'stalled' | 'skipping' | 'idle';
}

/**
 * One transaction of the dispatcher. It decides from Postgres alone, so neither load nor an outage can change who wins.
 * `TokenClients` serves the deprecated entry-token API, and you can skip it on a first reading.
 */
@Injectable()
export class QueueRound {
  constructor(
    private readonly settings: QueueSettings,
    private readonly inventory: CheckInventory,
    private readonly orders: OrderStore,
  ) {}

  /** @param share this queue's fraction of the reservations per second that all queues share */
  async run(tx: Transaction, saleId: string, attempts: readonly DirectAttempt[], share: number): Promise<RoundResult> {
    // 1. Lock the queue, so that nobody joins, leaves or wins in the meantime.
    await preferIndexScans(tx);
    const queue = await lockQueue(tx, saleId);
    if (!queue) return withoutGrants('idle');

    // 2. Count the free units of the items that anyone wants.
    const needs = rankedUpTo(queue) > 0 ? await readNeeds(tx, saleId) : [];
    const stock = await lockRoundStock(tx, queue, this.inventory, [...needs, ...attempts]);
    if (!stock) return withoutGrants('idle');

    const tokenClients = new TokenClients(queue, stock);
    tokenClients.advance(this.settings, share);
    const results = await answerRetries(this.orders, stock, attempts);
    if (!canDecide(queue, stock)) {
      await saveQueue(tx, queue);
      return withoutGrants(stock.work.nowMs < stock.sale.opensAtMs ? 'idle' : 'stalled', results);
    }

    // 3. Walk the ranks, best first.
    const undecided = attempts.filter(({ rid }) => !results.has(rid));
    const walk = await this.walkRanks(queue, stock, needs, undecided, await tokenClients.readClaims(undecided));

    // 4. Record the grants.
    await recordRound(queue, stock, walk);
    await tokenClients.record(walk.grants, walk.results, walk.allocation.free);
    await saveQueue(tx, queue);

    for (const [rid, result] of withProspects(walk.results, stock, walk.grants))
      results.set(rid, tokenClients.answer(rid, result));
    const state = this.stateAfter(walk, stock, tokenClients);
    return { toSend: { sale: stock.sale, grants: walk.winners }, results, state };
  }

  private async walkRanks(
    queue: Queue,
    stock: RoundStock,
    needs: readonly Need[],
    attempts: readonly DirectAttempt[],
    claims: TokenClaims,
  ): Promise<RankWalk> {
    const checks = AllocationChecks.ofRound(stock, this.settings.blockList, queue.hasDirectOrders);
    await checks.loadAttempts(attempts);
    // During a long draw, the later ranks are still unknown, so nothing can be granted beyond the last known one.
    const lastKnown = isOver(stock) ? Infinity : rankedUpTo(queue);
    const allocation = new Allocation(new Map(stock.free), (itemId, rank) =>
      rank > lastKnown ? Infinity : claims.unitsAhead(itemId, rank),
    );
    const walk = new RankWalk(queue.saleId, allocation, checks, await budgetOf(queue, stock, this.settings));
    const ranked = rankAttempts(attempts, claims.places);
    await walk.run(stock.work.tx, isOver(stock) ? [] : needs, [...ranked, ...claims.attempts]);
    return walk;
  }

  private stateAfter(walk: RankWalk, stock: RoundStock, tokenClients: TokenClients): RoundResult['state'] {
    if (walk.isCutShort && walk.budget === grantsPerRound) return 'more';
    const isAnyoneUndecided = walk.allocation.deferredFrom !== null || tokenClients.areExpected;
    if (isAnyoneUndecided && isSelling(stock))
      return walk.isCutShort && !this.settings.areKnown ? 'stalled' : 'waiting';
    return walk.skipped.size > 0 ? 'skipping' : 'idle';
  }
}

/** Ranks, prices and stock must be up to date, or the wrong entry could win. Once the queue is over, no entry can. */
function canDecide(queue: Queue, stock: RoundStock): boolean {
  const isRanked = rankedUpTo(queue) > 0 && !queue.isReadmitting;
  const isReady = isRanked && queue.isEnforced && queue.pricedVersion >= stock.sale.version && !stock.isWaveDue;
  return (isReady || isOver(stock)) && stock.pending.length < pendingMax;
}

function isOver({ sale, work }: RoundStock): boolean {
  return work.nowMs >= servedUntilMs(sale);
}

function withoutGrants(state: RoundResult['state'], results: DirectResults = new Map()): RoundResult {
  return { toSend: null, results, state };
}
