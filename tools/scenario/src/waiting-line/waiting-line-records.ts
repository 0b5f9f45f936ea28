import type { LinePlace, SaleLine } from '@floodgate/client';

import type { HttpResult, Call } from '../buyers/http-client.js';
import type { StagedSale, Stage } from '../stage.js';
import type { SeenWaitingLine, SeenPlace } from '../verdict/evidence.js';

/** How long the gateway's response may be cached (`max-age`). */
const cachedMs = 1_000;

/** Requests the state of the waiting line as buyers' pages do, and records the responses for the verdict. */
export class WaitingLineRecords implements SeenWaitingLine {
  readonly places = new Map<string, SeenPlace>();
  readonly looks: { atMs: number; line: SaleLine }[] = [];
  private cached: { untilMs: number; answer: Promise<HttpResult> } | null = null;

  constructor(
    private readonly stage: Stage,
    private readonly sale: StagedSale,
  ) {}

  /** The state of the waiting line, as one line of text. */
  get summary(): string {
    const { counter = 0, unitsLeft = 0, unitsUnpaid = 0 } = this.looks.at(-1)?.line ?? {};
    return `in line ${this.places.size}, called up to number ${counter}, units left ${unitsLeft}, not paid yet ${unitsUnpaid}`;
  }

  /** Returns the state of the waiting line. It is the same for all buyers, so they get it from a cache, as from a CDN. */
  look(): Promise<HttpResult> {
    const nowMs = Date.now();
    if (!this.cached || nowMs >= this.cached.untilMs) {
      const path = `/v1/sales/${this.sale.id}/line`;
      const response = this.stage.calm.call({ method: 'GET', path });
      this.cached = { untilMs: nowMs + cachedMs, answer: response };
      void response.then((known) => {
        if (known.kind === 'answered' && known.status === 200)
          this.looks.push({ atMs: nowMs, line: known.body as unknown as SaleLine });
      });
    }
    return this.cached.answer;
  }

  /** Sends a request for an entry token, and records the place in the line that the response contains. */
  async join(buyer: string, call: Call): Promise<HttpResult> {
    const response = await this.stage.rush.call(call);
    const line = response.kind === 'answered' ? (response.body.line as LinePlace | null | undefined) : null;
    if (!line) return response;
    const { number, pseudonym } = line;
    let place = this.places.get(buyer);
    if (!place) {
      place = { pseudonym, joinedAtMs: Date.now(), inDraw: number === null, numbers: new Set() };
      this.places.set(buyer, place);
    }
    if (number !== null) place.numbers.add(number);
    return response;
  }
}
