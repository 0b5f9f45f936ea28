import { BacklogGauges, backOffDelay, createLogger, errorText, Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { CodeClaimStore, type CodeClaim } from '../../stock/codes/pool/code-claim.store.js';
import { CodeDispenser } from '../../stock/codes/pool/code-dispenser.js';
import { IssueCodes, type ClaimOutcome } from './issue-codes.js';

const batchMax = 256;
/** Longer than a batch can take, even if pools must be loaded, so another instance takes over only after a crash. */
const leaseSeconds = 30;
const backoffMaxSeconds = 10;

/**
 * Gives paid orders the codes that the saga's step `issue codes` has claimed. Retries every claim until the order has
 * its codes or is refunded.
 */
@Injectable()
export class CodeIssuer {
  private readonly log = createLogger('code-issuer');
  private readonly backlog = new BacklogGauges(
    {
      waiting: ['floodgate_code_claims_waiting', 'Paid orders that wait for their codes.'],
      oldestSeconds: ['floodgate_code_claim_oldest_seconds', 'Age of the oldest of these claims.'],
    },
    () => this.claims.waiting(),
  );

  constructor(
    private readonly claims: CodeClaimStore,
    private readonly dispenser: CodeDispenser,
    private readonly issueCodes: IssueCodes,
  ) {}

  @Job({ name: 'code-issuer', everyMs: 250, watches: ['code_claim'] })
  async run(stopping: AbortSignal): Promise<void> {
    for (let more = true; more && !stopping.aborted;) {
      const due = await this.claims.takeDue(batchMax, leaseSeconds);
      for (const [saleId, group] of Map.groupBy(due, (claim) => claim.saleId)) await this.issue(saleId, group);
      more = due.length === batchMax;
    }
    await this.backlog.measure();
  }

  private async issue(saleId: string, claims: readonly CodeClaim[]): Promise<void> {
    try {
      const dispensed = await this.dispenser.take(saleId, claims);
      await this.report(saleId, claims, await this.issueCodes.commit(saleId, claims, dispensed));
    } catch (error) {
      const delaySeconds = backOffDelay(Math.max(...claims.map(({ attempts }) => attempts)), 0.5, backoffMaxSeconds);
      this.log.warn(
        { saleId, orders: claims.length, delaySeconds, problem: errorText(error) },
        'codes could not be issued, they will be tried again',
      );
      await this.claims.putOff(saleId, claims, delaySeconds);
    }
  }

  /** Reports the results to Redis. If a report is lost, a pool that runs short is loaded again. */
  private async report(
    saleId: string,
    claims: readonly CodeClaim[],
    outcomes: ReadonlyMap<string, ClaimOutcome>,
  ): Promise<void> {
    const those = (...wanted: ClaimOutcome[]) => claims.filter(({ rid }) => wanted.includes(outcomes.get(rid)!));
    const settled = [
      ...those('issued', 'owned').map((claim) => ({ ...claim, what: 'forget' as const })),
      ...those('void').map((claim) => ({ ...claim, what: 'return' as const })),
    ];
    if (settled.length > 0) await this.dispenser.settle(saleId, settled);
    const again = those('owned', 'behind', 'later');
    if (again.length === 0) return;
    const wrong = new Set(those('owned', 'behind').flatMap(({ items }) => items.map(({ itemId }) => itemId)));
    for (const itemId of wrong) {
      this.log.warn(
        { saleId, itemId },
        'Redis and Postgres differ on which codes are free: the pool in Redis is loaded again',
      );
      await this.dispenser.refill(saleId, itemId);
    }
    await this.claims.putOff(saleId, again, 0);
  }
}
