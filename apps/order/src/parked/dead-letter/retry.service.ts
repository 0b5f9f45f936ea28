import { createHash } from 'node:crypto';
import { accept, refuse, type ResponseOf, type Outcome, type View } from '@floodgate/contracts';
import {
  createLogger,
  Database,
  hashForLog,
  InfrastructureError,
  isoTime,
  PublishError,
  RetryQueues,
  type DeadLetter,
} from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { affectedOrders, readableBody } from './affected-orders.js';
import { deadLetterKey } from './dead-letter.store.js';
import { ReplayRehearsal } from './replay-rehearsal.js';

/** In place of an id: all messages that wait for a retry. */
const allRetrying = 'retrying';
/** The most messages that are searched for one of them. */
const searchedMax = 5_000;
/** Shorter than the time-out of the request. */
const sendWithinMs = 1_500;

/**
 * The operators' view of messages that have failed and are tried again later. They look like dead letters, but the broker has them, and
 * their ids begin with `retry-`.
 */
@Injectable()
export class RetryService {
  private readonly log = createLogger('retry');

  constructor(
    private readonly database: Database,
    private readonly waiting: RetryQueues,
    private readonly replays: ReplayRehearsal,
    private readonly acts: AdminActs,
  ) {}

  /** Whether the id belongs to messages that wait for a retry, and not to a dead letter. */
  owns(id: string): boolean {
    return id === allRetrying || id.startsWith('retry-');
  }

  async list(limit: number): Promise<Outcome<View.Page<View.DeadLetterView>>> {
    return reachable(async () => {
      const letters = await this.waiting.list(limit);
      return accept({ items: letters.map((letter) => ({ ...viewOf(letter), body: null })), nextCursor: null });
    });
  }

  async get(id: string): Promise<Outcome<View.DeadLetterView>> {
    return reachable(async () => {
      const letter = await this.find(id);
      return letter ? accept(viewOf(letter)) : gone();
    });
  }

  /** Sends one message, or all with {@link allRetrying}, to its queue now. */
  async replay(id: string, actor: string): Promise<ResponseOf<'replayDeadLetter'>> {
    return reachable(async () => {
      const { sent, all } = await this.waiting.retryNow(
        (letter) => id === allRetrying || idOf(letter) === id,
        sendWithinMs,
      );
      if (sent === 0 && id !== allRetrying) return gone();
      await this.database.transaction((tx) =>
        this.acts.note(tx, {
          accountId: actor,
          action: 'replay-dead-letter',
          subject: id,
          before: { state: 'retrying' },
          after: { state: 'replayed', messages: sent },
        }),
      );
      this.log.info({ id, sent, actor: hashForLog(actor) }, 'waiting messages were sent again');
      const rest = all || id !== allRetrying ? '' : '; others wait: repeat the command';
      const messages = `${sent} ${sent === 1 ? 'message' : 'messages'}`;
      return accept({ id, dryRun: false, outcome: `republished: ${messages}${rest}` });
    });
  }

  async rehearse(id: string): Promise<ResponseOf<'replayDeadLetter'>> {
    return reachable(async () => {
      const letter = id === allRetrying ? (await this.waiting.list(1))[0] : await this.find(id);
      if (letter) return accept({ id, dryRun: true, outcome: await this.replays.rehearse(letter) });
      return id === allRetrying
        ? accept({ id, dryRun: true, outcome: 'would-be-acknowledged: no message waits for a retry' })
        : gone();
    });
  }

  private async find(id: string): Promise<DeadLetter | undefined> {
    return (await this.waiting.list(searchedMax)).find((letter) => idOf(letter) === id);
  }
}

const gone = () => refuse('NOT_FOUND', 'retry-not-found');

async function reachable<T>(work: () => Promise<Outcome<T>>): Promise<Outcome<T>> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof InfrastructureError || error instanceof PublishError)
      return refuse('UNAVAILABLE', 'retry-unavailable');
    throw error;
  }
}

const idOf = (letter: DeadLetter): string =>
  `retry-${createHash('sha256')
    .update(`${letter.queue} ${deadLetterKey(letter)}`)
    .digest('base64url')
    .slice(0, 16)}`;

const viewOf = (letter: DeadLetter): View.DeadLetterView => ({
  id: idOf(letter),
  queue: letter.queue,
  message: letter.name,
  reason: 'retrying',
  firstError: letter.firstError,
  lastError: letter.lastError,
  // The message already has the number of its next attempt.
  attempts: letter.attempts - 1,
  state: 'retrying',
  reservationIds: affectedOrders(letter.name, letter.body).reservationIds,
  occurredAt: isoTime(letter.occurredAtMs),
  body: readableBody(letter.body),
});
