import type { AttemptResult } from '@floodgate/contracts';
import { Batchers, createLogger, errorText, InfrastructureError } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { RedisClock } from '../fence/redis-clock.js';
import type { ReserveAttempt } from '../stock/stock.store.js';
import { ClaimStore, type ClaimOutcome, type PlacedAttempt, type Recall } from '../waiting-line/claims/claim.store.js';
import {
  decideTurns,
  isInTime,
  type Claim,
  type Claims,
  type ItemStock,
  type Turn,
} from '../waiting-line/claims/claims.js';
import type { ReserveBatch } from './lane-reserver.js';
import { SaleReserver } from './sale-reserver.js';
import { SaleStock } from './sale-stock.js';

/** The turn of an attempt, and what it follows from. */
interface Decision {
  turn: Turn | { word: 'unavailable' };
  /** Absent if the attempt has no claim of its own. */
  claim?: Claim | undefined;
  claims?: Claims;
  stock?: ReadonlyMap<string, ItemStock> | null;
}

const unknown: Decision = { turn: { word: 'unavailable' } };

/** After these results the buyer tries again, so the claim keeps its rank. */
const goesOn: ReadonlySet<AttemptResult['word']> = new Set(['waits', 'overloaded', 'unavailable', 'outcome-unknown']);

/**
 * Reserves units in the order of the places in the waiting line. An attempt that may not take units yet still goes to its lane, because it
 * may be a replay, or be refused for good.
 */
@Injectable()
export class PlaceReserver {
  private readonly logger = createLogger('place-reserver');
  /** The requests of all lanes and gateways share one read of the claims, which takes longer the more buyers wait. */
  private readonly decisions = new Batchers<[saleId: string], PlacedAttempt, Decision>(
    ([saleId], attempts) => this.decide(saleId, attempts),
    { sizeMax: 1_024, batchesInFlightMax: 1, gathers: true, name: 'claims' },
  );

  constructor(
    private readonly sale: SaleReserver,
    private readonly claims: ClaimStore,
    private readonly stock: SaleStock,
    private readonly clock: RedisClock,
  ) {}

  /** As {@link SaleReserver.reserve}. Attempts without a place, such as all attempts in a sale without a line, go straight there. */
  reserve(batch: ReserveBatch): Promise<AttemptResult[]> {
    return batch.attempts.some(hasPlace) ? this.reserveInOrder(batch) : this.sale.reserve(batch);
  }

  private async reserveInOrder(batch: ReserveBatch): Promise<AttemptResult[]> {
    const { saleId, attempts } = batch;
    const decisions = await Promise.all(
      attempts.map(async (attempt) => (hasPlace(attempt) ? this.decisions.request([saleId], attempt) : null)),
    );
    const mustWait = (at: number): boolean =>
      attempts[at]!.gate === 'clear' && (decisions[at]?.turn.word ?? 'reserve') !== 'reserve';
    const ofLane = await this.sale.reserve({
      ...batch,
      attempts: attempts.map((attempt, at) => (mustWait(at) ? { ...attempt, gate: 'behind' } : attempt)),
    });
    const results = ofLane.map((result, at) =>
      mustWait(at) && result.word === 'gated' ? (decisions[at]!.turn as AttemptResult) : result,
    );
    const outcomes = decisions.flatMap((one, at) => outcomeOf(attempts[at]!, one, results[at]!) ?? []);
    await this.claims
      .settle(saleId, { outcomes, recalls: runOut(decisions, results) })
      // The buyers must get their results. The claims expire by themselves.
      .catch((error: unknown) => this.logger.warn({ saleId }, errorText(error)));
    return results;
  }

  private async decide(saleId: string, attempts: readonly PlacedAttempt[]): Promise<Decision[]> {
    try {
      // The claims first and the stock second: so each unit is either claimed or gone, without a lock over the lanes.
      const claims = await this.claims.claim(saleId, attempts, this.clock.now());
      if (!claims) return attempts.map(() => unknown);
      const itemIds = claims.arrivals.flatMap((arrival) => arrival?.claim.items.map(({ itemId }) => itemId) ?? []);
      const stock = await this.stock.read(saleId, [...new Set(itemIds)]);
      const turns = stock && decideTurns(claims, stock);
      return claims.arrivals.map((one, at) => ({
        turn: turns?.[at] ?? unknown.turn,
        claim: one?.claim,
        claims,
        stock,
      }));
    } catch (error) {
      if (!(error instanceof InfrastructureError)) this.logger.error({ saleId, err: error }, 'no turns were decided');
      return attempts.map(() => unknown);
    }
  }
}

const hasPlace = (attempt: ReserveAttempt): attempt is ReserveAttempt & PlacedAttempt => attempt.place !== undefined;

function outcomeOf({ rid }: ReserveAttempt, decision: Decision | null, { word }: AttemptResult): ClaimOutcome | null {
  if (!decision?.claim || !decision.claims) return null;
  const { pseudonym, number, rank, items } = decision.claim;
  const isReserved = word === 'reserved' || word === 'replayed';
  // The gateway has refused the price. The units wait for the buyer to confirm the new one, but a program cannot renew that for ever.
  const mayConfirm = word === 'gated' && isInTime(decision.claim, decision.claims);
  return {
    pseudonym,
    rid,
    outcome: isReserved ? 'reserved' : goesOn.has(word) || mayConfirm ? 'waits' : 'refused',
    number,
    rank: Math.min(rank, decision.claims.line.calledTo),
    itemIds: items.map(({ itemId }) => itemId),
  };
}

/** The items that have run out. They are noted at once, because a unit can return before the line's next step sees that it was gone. */
function runOut(decisions: readonly (Decision | null)[], results: readonly AttemptResult[]): Recall[] {
  const left = new Map<string, number>();
  for (const [at, { word, itemId, remaining }] of results.entries()) {
    const { claim, stock } = decisions[at] ?? {};
    if (word === 'sold-out' && remaining === 0) left.set(itemId!, 0);
    if (word !== 'reserved' || !claim || !stock) continue;
    for (const item of claim.items) {
      const { available, moving } = stock.get(item.itemId)!;
      left.set(item.itemId, (left.get(item.itemId) ?? available + moving) - item.quantity);
    }
  }
  return [...left].filter(([, units]) => units <= 0).map(([itemId]) => [itemId, 0]);
}
