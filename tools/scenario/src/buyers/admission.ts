import type { Challenge } from 'altcha-lib';

import { mapAtOnce } from '@floodgate/platform/load';
import { codeOf, type Responded } from './http-client.js';
import { persist } from './persist.js';
import { solveChallenge } from './solve-challenge.js';
import type { StagedSale, Stage } from '../stage.js';

/** How long to ask for a token; longer than a crash and a restart take. */
const patienceMs = 30_000;
/** A request uses its solution up, even if the response is lost; then another puzzle is needed. */
const puzzlesMax = 3;
/** Concurrent requests for puzzles. */
const workers = 8;

/** The entry tokens of the buyers, fetched once each and again when one has expired. */
export class Admission {
  private readonly tokens = new Map<string, Promise<string | null>>();
  private readonly solutions = new Map<string, string>();
  private working: Promise<unknown> = Promise.resolve();
  /** The last token of each buyer, also if expired: it is sufficient to repeat a successful request. */
  private readonly last = new Map<string, string>();

  /** @param challenge whether a puzzle has to be solved for each token */
  constructor(
    private readonly stage: Stage,
    private readonly sale: Pick<StagedSale, 'id'>,
    private readonly challenge: 'none' | 'proof-of-work',
  ) {}

  /** Solves a puzzle for each buyer before the sale opens. */
  async prepare(buyers: readonly string[]): Promise<void> {
    if (this.challenge === 'none') return;
    await mapAtOnce(buyers, workers, async (buyer) => {
      const solution = this.stage.pauses.stopped ? null : await this.solve(buyer);
      if (solution !== null) this.solutions.set(buyer, solution);
    });
  }

  /** The buyer's entry token; null if the platform gives none. */
  tokenOf(buyer: string): Promise<string | null> {
    return this.tokens.getOrInsertComputed(buyer, () => this.fetch(buyer));
  }

  /** Returns a new token after `refused` was rejected. Concurrent callers get the same one. */
  async renew(buyer: string, refused: string): Promise<string | null> {
    const current = await this.tokenOf(buyer);
    if (current !== null && current !== refused) return current;
    this.tokens.delete(buyer);
    return this.tokenOf(buyer);
  }

  private async fetch(buyer: string): Promise<string | null> {
    const token = await this.earn(buyer);
    if (token !== null) this.last.set(buyer, token);
    return this.last.get(buyer) ?? null;
  }

  private async earn(buyer: string): Promise<string | null> {
    if (this.challenge === 'none') return tokenIn(await this.request(buyer, 'entry-token', {}));
    for (let puzzles = 1; puzzles <= puzzlesMax && !this.stage.pauses.stopped; puzzles++) {
      const solution = this.solutions.get(buyer) ?? (await this.solve(buyer));
      this.solutions.delete(buyer);
      if (solution === null) return null;
      const response = await this.request(buyer, 'entry-token', { solution });
      if (!response || codeOf(response) !== 'CHALLENGE_FAILED') return tokenIn(response);
    }
    return null;
  }

  private async solve(buyer: string): Promise<string | null> {
    const response = await this.request(buyer, 'challenge', {});
    if (response?.status !== 200) return null;
    // Solve one puzzle at a time; if all were solved together, all would finish late.
    const mine = this.working.then(() =>
      this.stage.pauses.stopped ? null : solveChallenge(response.body.puzzle as Challenge),
    );
    this.working = mine.catch(() => undefined);
    return mine.catch(() => null); // The puzzle expired first. Without a solution there is no token.
  }

  private request(buyer: string, what: 'entry-token' | 'challenge', body: object): Promise<Responded | null> {
    const call = {
      method: 'POST',
      path: `/v1/sales/${this.sale.id}/${what}`,
      ...this.stage.as(buyer),
      ...(what === 'entry-token' && { body }),
    } as const;
    return persist(() => this.stage.rush.call(call), { pauses: this.stage.pauses, untilMs: Date.now() + patienceMs });
  }
}

const tokenIn = (response: Responded | null): string | null =>
  response?.status === 200 && typeof response.body.token === 'string' ? response.body.token : null;
