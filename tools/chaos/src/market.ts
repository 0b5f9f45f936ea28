import { makeSale, openTerms, accounts, logInStaff, waitForOpening } from '@floodgate/scenario/make-sale.js';
import type { Press } from '@floodgate/scenario/plan/attempt-rules.js';
import type { Evidence } from '@floodgate/scenario/verdict/evidence.js';
import { Admission } from '@floodgate/scenario/buyers/admission.js';
import { outcomeOf, type Attempt } from '@floodgate/scenario/buyers/history.js';
import type { Listener } from '@floodgate/scenario/buyers/http-client.js';
import { fateOf, planOf } from '@floodgate/scenario/plan/plan.js';
import { press } from '@floodgate/scenario/buyers/press.js';
import { purchase } from '@floodgate/scenario/buyers/purchase.js';
import { Chance, cumulate } from '@floodgate/scenario/plan/random.js';
import { readRecords, type Records } from '@floodgate/scenario/verdict/records.js';
import { Stage, type StagedSale } from '@floodgate/scenario/stage.js';
import type { RunFile } from '@floodgate/local-platform/supervisor/run-file.js';
import { signedIn } from '@floodgate/scenario/caller.js';
import type { Terms } from './terms.js';

/** How many successful buyers repeat their request at the end; more would prove nothing new. */
const repeatsMax = 400;

/** A sale and its buyers, who arrive at a fixed rate whether or not earlier ones were answered. */
export class Market {
  readonly stage: Stage;
  withdrawn = false;
  /** Request and answer times (epoch) of each 202, without replays. */
  readonly sold: { sentAtMs: number; answeredAtMs: number }[] = [];
  private sale!: StagedSale;
  private readonly quotas: number[];
  private entry!: Admission;
  private readonly chance: Chance;
  private readonly presses = new Map<string, Press>();
  private readonly running: Promise<void>[] = [];
  private open = true;
  private loading: Promise<void> = Promise.resolve();

  constructor(
    run: RunFile,
    readonly terms: Terms,
    seed: number,
    onResponse: Listener,
  ) {
    this.chance = new Chance(seed);
    const plan = planOf([...terms.items], (key) => fateOf(terms, this.chance, key));
    this.stage = new Stage(run, plan, { onResponse });
    this.quotas = terms.items.map(({ quota }) => quota);
  }

  get id(): string {
    return this.sale.id;
  }

  itemId(index: number): string {
    return this.sale.items[index]!.id;
  }

  /** Call this after the platform has confirmed a stock change. */
  changeQuota(index: number, units: number): void {
    this.quotas[index]! += units;
  }

  /** Creates the sale, and starts sending attempts. */
  async start(): Promise<void> {
    const { stage } = this;
    const { title, paymentWindowSeconds, latePayment } = this.terms;
    const offer = { title, sale: { ...openTerms, paymentWindowSeconds, latePayment } };
    this.sale = await makeSale(stage, offer, await logInStaff(stage));
    await waitForOpening(stage, this.sale);
    this.entry = new Admission(stage, this.sale, 'none');
    this.loading = this.load();
  }

  /** See {@link Shop}. */
  sellsAfterMs(sinceMs: number): number | null {
    const later = this.sold
      .filter(({ sentAtMs }) => sentAtMs >= sinceMs)
      .map(({ answeredAtMs }) => answeredAtMs - sinceMs);
    return later.length === 0 ? null : Math.min(...later);
  }

  async withdraw(): Promise<void> {
    this.withdrawn = true;
    await signedIn(this.stage, 'chaos-operator', 'operator').move('withdrawSale', this.id, 'WITHDRAWN');
  }

  /** Stops new buyers, and resolves when the others have finished their purchases. */
  async close(): Promise<void> {
    this.open = false;
    await this.loading;
    await this.settled();
  }

  /**
   * Repeats each attempt with an unknown outcome, and some successful ones, which must get the same response again. Call this when all
   * faults have ended.
   */
  async repeatRequests(): Promise<void> {
    const uncertain = [...this.stage.attempts.values()].filter((attempt) => outcomeOf(attempt).word === 'unknown');
    const winners = [...this.stage.attempts.values()].filter((attempt) => outcomeOf(attempt).word === 'accepted');
    const share = repeatsMax / Math.max(1, winners.length);
    for (const { key } of [
      ...uncertain,
      ...winners.filter(({ key }) => this.chance.happens(`ask-again|${key}`, share)),
    ])
      this.press(this.presses.get(key)!, Date.now());
    await this.settled();
  }

  async records(): Promise<Records> {
    return await readRecords(this.stage, this.sale, signedIn(this.stage, accounts.auditor, 'auditor'));
  }

  /** The buyers' answers, for the checker. */
  get history(): Omit<Evidence, 'orders' | 'audit'> {
    const items = this.stage.itemsOf(this.sale).map((item, index) => ({ ...item, quota: this.quotas[index]! }));
    return {
      items,
      perAccount: null,
      withdrawn: this.withdrawn,
      waywardProvider: true,
      attempts: this.stage.attempts,
      purchases: this.stage.purchases,
    };
  }

  /** Open loop: attempts are sent when they are due, whether or not earlier ones were answered. */
  private async load(): Promise<void> {
    const { perSecond, keyAgainShare, otherKeyShare } = this.terms;
    const startedAtMs = Date.now();
    for (let nth = 0; this.open && !this.stage.pauses.stopped; nth++) {
      const dueAtMs = startedAtMs + (nth * 1_000) / perSecond;
      if (dueAtMs > Date.now()) await this.stage.pauses.sleep(dueAtMs - Date.now());
      const first = this.newPress(`${this.terms.name}-${nth}`, `${this.terms.name}-buyer-${nth}`);
      this.press(first, dueAtMs);
      if (this.chance.happens(`again|${first.key}`, keyAgainShare)) this.pressLater(first);
      if (this.chance.happens(`other|${first.key}`, otherKeyShare))
        this.pressLater(this.newPress(`${first.key}-other`, first.buyer));
    }
  }

  private newPress(key: string, buyer: string): Press {
    const item = this.chance.choose(`item|${key}`, cumulate(this.terms.items.map(({ weight }) => weight)));
    const made: Press = { atMs: 0, key, buyer, items: [{ item, quantity: 1 }] };
    this.presses.set(key, made);
    return made;
  }

  private pressLater(what: Press): void {
    const waitMs = this.chance.between(`later|${what.key}`, [20, 3_000]);
    this.running.push(this.stage.pauses.sleep(waitMs).then(() => this.press(what, Date.now())));
  }

  private press(what: Press, dueAtMs: number): void {
    this.running.push(
      press({ stage: this.stage, sale: this.sale, entry: this.entry }, what, dueAtMs, (attempt, rid) =>
        this.accepted(attempt, rid),
      ),
    );
  }

  private accepted(attempt: Attempt, rid: string): void {
    const { sentAtMs, answeredAtMs, replayed } = attempt.exchanges.at(-1)!;
    if (!replayed) this.sold.push({ sentAtMs, answeredAtMs });
    if (this.stage.purchases.has(rid)) return; // The buyer already follows it.
    this.stage.tally.accepted++;
    this.running.push(purchase(this.stage, attempt, rid, this.terms.paymentWindowSeconds * 1_000));
  }

  /** Purchases start while attempts are awaited, so repeat until none is left. */
  private async settled(): Promise<void> {
    while (this.running.length > 0) await Promise.all(this.running.splice(0));
  }
}
