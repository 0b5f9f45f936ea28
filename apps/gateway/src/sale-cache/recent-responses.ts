import { accept, refuse, type Outcome, type SaleDocument } from '@floodgate/contracts';
import { cachedFor } from '../http/caching.js';
import type { LaneSnapshot } from './lane-snapshot.js';
import type { RecentLanes } from './recent-lanes.js';
import type { PreparedResponse } from '../http/prepared-response.js';
import { preparedJson, type JsonText } from '../openapi/tagged-response.js';

/**
 * A response is reused for this long, because thousands of pages request it at the same moment, and writing it takes
 * milliseconds for 5,000 items.
 */
const reusedMs = 100;
/** With the time of reuse, the stock in a response is at most a second old. */
export const stockAgeMaxMs = 1_000 - reusedMs;
export const cachedForASecond = cachedFor(1);

export type Recent = Outcome<PreparedResponse>;
/** @returns null if the platform's time is not known yet */
type JsonOf = (document: SaleDocument, lanes: readonly LaneSnapshot[]) => JsonText | null;

interface Kept {
  readonly response: Recent;
  readonly text: string;
  readonly untilMs: number;
  isReused: boolean;
}

/** Keeps one response for each sale, which all pages get that poll the sale. */
export class RecentResponses {
  private readonly kept = new WeakMap<SaleDocument, Kept>();
  private readonly making = new WeakMap<SaleDocument, Promise<Recent>>();

  /** @param longerMsOf for how long a large response should be reused, if its stock stays recent enough */
  constructor(
    private readonly lanes: RecentLanes,
    private readonly jsonOf: JsonOf,
    private readonly longerMsOf: (document: SaleDocument) => number = () => 0,
  ) {}

  /** Returns a promise only if the response must be made again. All who come meanwhile share it. */
  of(document: SaleDocument): Recent | Promise<Recent> {
    const kept = this.kept.get(document);
    if (kept && performance.now() < kept.untilMs) {
      kept.isReused = true;
      return kept.response;
    }
    let making = this.making.get(document);
    if (!making) {
      making = this.make(document, kept).finally(() => this.making.delete(document));
      this.making.set(document, making);
    }
    return making;
  }

  private async make(document: SaleDocument, earlier: Kept | undefined): Promise<Recent> {
    // A crowd polls. New lanes are requested early, so that it never has to wait for them.
    if (earlier?.isReused) this.lanes.refreshIfOlder(document, stockAgeMaxMs / 2);
    const lanes = await this.lanes.of(document, stockAgeMaxMs);
    const json = lanes && this.jsonOf(document, lanes);
    if (!json) return refuse('UNAVAILABLE', 'stock-unknown');
    const response = earlier?.text === json.text ? earlier.response : accept(preparedJson(json, cachedForASecond));
    const keptMs = Math.max(reusedMs, Math.min(this.longerMsOf(document), 1_000 - this.lanes.ageMsOf(lanes)));
    this.kept.set(document, { response, text: json.text, untilMs: performance.now() + keptMs, isReused: false });
    return response;
  }
}
