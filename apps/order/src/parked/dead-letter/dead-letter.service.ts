import { accept, refuse, refuseCursor, type ResponseOf, type Outcome, type View } from '@floodgate/contracts';
import { createLogger, Database, hashForLog, isoTime, PublishError, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { readableBody } from './affected-orders.js';
import { DeadLetterStore, type DeadLetterFilter, type DeadLetterRow } from './dead-letter.store.js';
import { ParkedOrders } from './parked-orders.js';
import { ReplayRehearsal } from './replay-rehearsal.js';

/**
 * The operators' actions on dead letters. Each letter is decided once; a repeated request changes nothing and returns
 * the earlier decision. A letter's body never changes.
 */
@Injectable()
export class DeadLetterService {
  private readonly log = createLogger('dead-letter');

  constructor(
    private readonly database: Database,
    private readonly letters: DeadLetterStore,
    private readonly parked: ParkedOrders,
    private readonly replays: ReplayRehearsal,
    private readonly acts: AdminActs,
  ) {}

  /** Newest first. Lists leave out the bodies (null). */
  async list(limit: number, cursor: string | null, filter: DeadLetterFilter): Promise<ResponseOf<'listDeadLetters'>> {
    if (cursor !== null && !/^\d{1,15}$/.test(cursor)) return refuseCursor();
    const rows = await this.letters.page(limit + 1, cursor === null ? null : Number(cursor), filter);
    const items = rows.slice(0, limit).map((row) => ({ ...viewOf(row), body: null }));
    return accept({ items, nextCursor: rows.length > limit ? String(rows[limit - 1]!.seq) : null });
  }

  async get(id: string): Promise<Outcome<View.DeadLetterView>> {
    const row = await this.letters.find(id);
    return row ? accept(viewOf(row)) : refuse('NOT_FOUND', 'dead-letter-not-found');
  }

  /**
   * Sends the unchanged message to its queue again, under its own id, with a new attempt count. The letter's row stays
   * locked until the broker confirms, so that two operators cannot send it at the same time.
   */
  async replay(id: string, actor: string): Promise<ResponseOf<'replayDeadLetter'>> {
    return this.decide(id, async (tx, letter) => {
      if (letter.state !== 'waiting') return accept({ id, dryRun: false, outcome: `already-${letter.state}` });
      try {
        await this.replays.send(replayable(letter));
      } catch (error) {
        if (!(error instanceof PublishError)) throw error;
        // The broker may have the message. Sending it again under the same id is harmless, so the letter stays waiting.
        this.log.warn({ letter: id, err: error }, 'a dead letter could not be sent again');
        return refuse('UNAVAILABLE', 'broker-refused-message');
      }
      await this.letters.settle(tx, id, 'replayed', actor, null);
      const change = changeOf(letter, { state: 'replayed' });
      await this.acts.note(tx, { accountId: actor, action: 'replay-dead-letter', ...change });
      this.log.info({ letter: id, queue: letter.queue, actor: hashForLog(actor) }, 'a dead letter was sent again');
      return accept({ id, dryRun: false, outcome: 'republished' });
    });
  }

  /** Predicts what {@link replay} would do now. Changes nothing and does not lock the letter. */
  async rehearse(id: string): Promise<ResponseOf<'replayDeadLetter'>> {
    const letter = await this.letters.find(id);
    if (!letter) return refuse('NOT_FOUND', 'dead-letter-not-found');
    if (letter.state !== 'waiting') return accept({ id, dryRun: true, outcome: `already-${letter.state}` });
    return accept({ id, dryRun: true, outcome: await this.replays.rehearse(replayable(letter)) });
  }

  /** Gives up the message: closes the orders parked for it and releases their units, once. */
  async discard(id: string, actor: string, reason: string): Promise<Outcome<View.DeadLetterView>> {
    return this.decide(id, async (tx, letter) => {
      if (letter.state !== 'waiting') return accept(viewOf(letter));
      const closed = await this.giveUp(tx, letter, actor, reason);
      const change = changeOf(letter, { state: 'discarded', closed });
      await this.acts.note(tx, { accountId: actor, action: 'discard-dead-letter', reason, ...change });
      return accept({ ...viewOf(letter), state: 'discarded' as const });
    });
  }

  /** As {@link discard}, without an entry in the audit log: for a letter of a group, which has one entry. */
  async discardOfGroup(id: string, actor: string, reason: string): Promise<void> {
    await this.database.transaction(async (tx) => {
      const letter = await this.letters.lock(tx, id);
      if (letter?.state === 'waiting') await this.giveUp(tx, letter, actor, reason);
    });
  }

  private async giveUp(tx: Transaction, letter: DeadLetterRow, actor: string, reason: string): Promise<number> {
    const { id, queue, reservationIds } = letter;
    const closed = await this.parked.close(tx, reservationIds);
    await this.letters.settle(tx, id, 'discarded', actor, reason);
    this.log.info({ letter: id, queue, actor: hashForLog(actor), closed }, 'a dead letter was discarded');
    return closed;
  }

  private decide<T>(
    id: string,
    decision: (tx: Transaction, letter: DeadLetterRow) => Promise<Outcome<T>>,
  ): Promise<Outcome<T>> {
    return this.database.transaction(async (tx) => {
      const letter = await this.letters.lock(tx, id);
      return letter ? decision(tx, letter) : refuse('NOT_FOUND', 'dead-letter-not-found');
    });
  }
}

export const replayable = (letter: DeadLetterRow) => ({ ...letter, occurredAtMs: letter.occurredAt.getTime() });

/** A decision about a letter, for the audit log. */
const changeOf = ({ id, state, queue }: DeadLetterRow, after: Record<string, unknown>) => ({
  subject: id,
  before: { state, queue },
  after: { queue, ...after },
});

const viewOf = (row: DeadLetterRow): View.DeadLetterView => ({
  id: row.id,
  queue: row.queue,
  message: row.name,
  reason: row.reason,
  firstError: row.firstError,
  lastError: row.lastError,
  attempts: row.attempts,
  state: row.state,
  reservationIds: row.reservationIds,
  occurredAt: isoTime(row.occurredAt.getTime()),
  body: readableBody(row.body),
});
