import { Injectable } from '@nestjs/common';
import { accept, isFirstCome, isRaffle, refuse, type SaleDocument, type Schema } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { cachedFor, neverCached } from '../http/caching.js';
import type { LaneSnapshot } from '../sale-cache/lane-snapshot.js';
import { PlatformClock } from '../sale-cache/platform-clock.js';
import { RecentLanes } from '../sale-cache/recent-lanes.js';
import { cachedForASecond, RecentResponses, stockAgeMaxMs, type Recent } from '../sale-cache/recent-responses.js';
import { QueueSnapshots } from '../sale-cache/queue-snapshots.js';
import type { PreparedResponse } from '../http/prepared-response.js';
import { PollPace } from '../sale-cache/poll-pace.js';
import { preparedJson, tagged } from '../openapi/tagged-response.js';
import { Switches } from '../switches/switches.js';
import { descriptionOf, saleStockOf } from './public-sale.js';

/** After a failure of the platform, caches may still show what was on offer. */
const cachedForAMinute = cachedFor(60, 'stale-while-revalidate=600', 'stale-if-error=86400');

/** Longer than the proxy keeps a sale's page. */
const embeddedForMs = 15_000;

interface Description {
  /** A digest of the content. */
  readonly revision: string;
  readonly content: object;
  readonly cached: PreparedResponse;
  readonly uncached: PreparedResponse;
}

/**
 * Has a sale in two parts, as finished responses. Caches keep the description, so most requests are only for the stock,
 * which is a few numbers.
 */
@Injectable()
export class SaleParts {
  private readonly descriptions = new WeakMap<SaleDocument, Description>();
  private readonly stocks: RecentResponses;

  constructor(
    private readonly clock: PlatformClock,
    private readonly lanes: RecentLanes,
    private readonly snapshots: QueueSnapshots,
    private readonly pace: PollPace,
    private readonly switches: Switches,
  ) {
    this.stocks = new RecentResponses(lanes, (document, known) => {
      const content = this.stockContent(document, known, null);
      return content && tagged(content);
    });
  }

  /** @param wanted a revision. This gateway may not know it yet, and then no cache may keep the response under its name */
  description(document: SaleDocument, wanted: string | undefined): PreparedResponse {
    const { revision, cached, uncached } = this.describe(document);
    return wanted === undefined || wanted === revision ? cached : uncached;
  }

  /** The content of {@link description}. */
  descriptionContent(document: SaleDocument): object {
    return this.describe(document).content;
  }

  stock(document: SaleDocument): Recent | Promise<Recent> {
    this.pace.polled();
    return this.stocks.of(document);
  }

  /** The stock for a sale's HTML. Null once it could change without the merchant, or if it would have to be requested. */
  stockBeforeOpening(document: SaleDocument): { content: object; untilMs: number } | null {
    const nowMs = this.clock.nowMs();
    if (nowMs === null || nowMs >= document.opensAtMs) return null;
    const lanes = this.lanes.known(document, embeddedForMs);
    const content = lanes && this.stockContent(document, lanes, null);
    return content && { content, untilMs: Math.min(nowMs + embeddedForMs, document.opensAtMs) };
  }

  /** The stock of some items. It is made for each request. */
  async stockOfItems(document: SaleDocument, itemIds: ReadonlySet<string>): Promise<Recent> {
    this.pace.polled();
    const lanes = await this.lanes.of(document, stockAgeMaxMs);
    const content = lanes && this.stockContent(document, lanes, itemIds);
    return content ? accept(preparedJson(tagged(content), cachedForASecond)) : refuse('UNAVAILABLE', 'stock-unknown');
  }

  private describe(document: SaleDocument): Description {
    let description = this.descriptions.get(document);
    if (!description) {
      const unnamed = descriptionOf(document);
      const revision = tagged(unnamed).etag.slice(3, -1);
      const content = { ...unnamed, revision };
      const cached = preparedJson(tagged(content), cachedForAMinute);
      description = { revision, content, cached, uncached: cached.withHeaders(neverCached) };
      this.descriptions.set(document, description);
    }
    return description;
  }

  private drawAt(document: SaleDocument, nowMs: number): string | undefined {
    if (isRaffle(document) || isFirstCome(document) || nowMs >= document.opensAtMs) return undefined;
    return isoTime(this.snapshots.drawAtMs(document, this.switches.values['line.draw-seconds']));
  }

  private stockContent(
    document: SaleDocument,
    lanes: readonly LaneSnapshot[],
    itemIds: ReadonlySet<string> | null,
  ): object | null {
    const nowMs = this.clock.nowMs();
    if (nowMs === null) return null;
    return {
      ...saleStockOf(document, lanes, nowMs, itemIds),
      drawAt: this.drawAt(document, nowMs),
      revision: this.describe(document).revision,
      queue: this.queueProgress(document, itemIds),
      lookAgainMs: this.pace.pauseMs,
    };
  }

  private queueProgress(
    document: SaleDocument,
    itemIds: ReadonlySet<string> | null,
  ): Schema<'QueueProgress'> | undefined {
    const snapshot = this.snapshots.of(document.saleId);
    if (!snapshot) return undefined;
    const { isDrawn, waiting, waitlistUntil, exclusions, items } = snapshot.queue;
    const draw = isDrawn && this.snapshots.drawOf(document, snapshot);
    return {
      drawAt: isoTime(snapshot.drawAtMs),
      isDrawn,
      ...(draw && { draw: { key: draw.key, joined: draw.joined } }),
      waiting,
      ...(waitlistUntil && { waitlistUntil }),
      ...(exclusions && { exclusions }),
      items: itemIds ? items.filter(({ itemId }) => itemIds.has(itemId)) : items,
    };
  }
}
