import type { QueueEntryView } from '@floodgate/contracts';
import { bodyOf, VirtualBuyer } from '@floodgate/platform/load';

import type { Attempt } from '../buyers/history.js';
import { codeOf, type Responded } from '../buyers/http-client.js';
import { toExchange } from '../buyers/press.js';
import { Caller } from '../caller.js';
import type { Press, Stay } from '../plan/attempt-rules.js';
import type { StagedSale, Stage } from '../stage.js';
import type { SeenEntry } from '../verdict/evidence.js';
import type { QueueRecords } from './queue-records.js';

const lookEveryMs = 1_000;
/** An impatient buyer sends the entry again after this many looks. */
const impatientLooks = 3;

interface QueueScene {
  stage: Stage;
  sale: StagedSale;
  line: QueueRecords;
  /** Called when an entry has its order. */
  onAccepted: (attempt: Attempt, rid: string) => void;
}

/** A buyer who joins the queue, follows its progress, and leaves if no order comes in time. */
export class QueueBuyer {
  private readonly caller: Caller;
  private readonly buyer: VirtualBuyer<Promise<Responded>>;
  private readonly path: { saleId: string };
  private readonly seen: SeenEntry;

  constructor(
    private readonly scene: QueueScene,
    private readonly press: Press,
  ) {
    const { stage, sale } = scene;
    this.caller = new Caller(stage, stage.as(press.buyer));
    this.path = { saleId: sale.id };
    const items = press.items.map(({ item, quantity }) => ({ itemId: sale.items[item]!.id, quantity }));
    this.buyer = new VirtualBuyer((call) => this.caller.send(call), { saleId: sale.id, items, ...this.caller.sender });
    this.seen = { items, joinedAtMs: Date.now(), ranks: new Set() };
  }

  /** Resolves when the buyer has an order, has left, or was refused. */
  async play(stay: Stay): Promise<void> {
    const { press, seen } = this;
    const { stage, sale, line, onAccepted } = this.scene;
    await line.look();
    const response = await this.enter();
    if (response.status !== 200) {
      stage.tally.refuse(codeOf(response));
      stage.attemptOf(press, sale).exchanges.push(toExchange(response));
      return;
    }
    line.entries.set(press.buyer, seen);
    const won = await this.wait(stay);
    seen.pseudonym = (await this.caller.call('explainPlace', { path: this.path })).line?.pseudonym;
    const rid = won ?? (await this.leave());
    if (rid === null) return;
    seen.wonAtMs = Date.now();
    const attempt = stage.attemptOf(press, sale);
    attempt.exchanges.push({ word: 'ACCEPTED', rid, sentAtMs: response.sentAtMs, answeredAtMs: seen.wonAtMs });
    onAccepted(attempt, rid);
  }

  /** @returns the ID of the order, or null if the buyer runs out of patience */
  private async wait({ reactsMs, staysMs, secondDevice, impatient }: Stay): Promise<string | null> {
    const { stage, sale, line } = this.scene;
    const startsAtMs = sale.opensAtMs + Math.max(0, this.press.atMs);
    if (secondDevice) await this.enter();
    await stage.pauses.sleep(startsAtMs + reactsMs - Date.now());
    let entry = await this.read();
    for (let looks = 1; entry.state !== 'ORDERED'; looks++) {
      if (entry.state === 'ENDED' || Date.now() >= startsAtMs + staysMs || stage.pauses.stopped) return null;
      if (impatient && looks % impatientLooks === 0) await this.enter();
      await stage.pauses.sleep(lookEveryMs);
      if ((entry.rank ?? 0) <= (await line.look()).servedUpToRank) entry = await this.read();
    }
    return entry.reservationId;
  }

  /** @returns the ID of the order, if it came first */
  private async leave(): Promise<string | null> {
    const { caller, path } = this;
    this.seen.leftAtMs = Date.now();
    const { result, reservationId } = bodyOf('leaveQueue', await this.buyer.leave());
    if (result === 'left') return null;
    await caller.until('getQueueEntry', { path }, ({ state }) => state !== 'ALLOCATED');
    return reservationId;
  }

  private async enter(): Promise<Responded> {
    const { tally } = this.scene.stage;
    const sentAtMs = Date.now();
    const response = await this.buyer.enter();
    tally.attempts++;
    tally.recordLatency(Date.now() - sentAtMs);
    if (typeof response.body.rank === 'number') this.seen.ranks.add(response.body.rank);
    return response;
  }

  private async read(): Promise<QueueEntryView> {
    const entry = bodyOf('getQueueEntry', await this.buyer.readEntry());
    if (entry.rank !== null) this.seen.ranks.add(entry.rank);
    return entry;
  }
}
