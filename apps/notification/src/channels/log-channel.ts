import { createLogger, hashForLog } from '@floodgate/platform';
import { Channel, type BuyerMessage } from './channel.js';

/**
 * Of larger batches, only the number of messages is logged, except at the level `debug`: the texts of 100,000 orders would
 * take 15 MB.
 */
const textsMax = 20;

/** Writes the messages to the service's log, one line per batch. Accounts appear only as hashes. */
export class LogChannel extends Channel {
  override readonly isInstant = true;
  private readonly logger = createLogger('buyer-messages');

  override deliver(message: BuyerMessage): Promise<void> {
    return this.deliverAll([message]);
  }

  override async deliverAll(messages: readonly BuyerMessage[]): Promise<void> {
    if (messages.length === 0 || this.countOnly(messages)) return;
    const notified = messages.map(({ rid, kind, accountId, body }) => ({
      rid,
      kind,
      account: hashForLog(accountId),
      body,
    }));
    this.logger.info({ told: notified }, textOf(messages));
  }

  override countOnly(messages: readonly Pick<BuyerMessage, 'kind'>[]): boolean {
    if (messages.length <= textsMax || this.logger.isLevelEnabled('debug')) return false;
    const kinds: Partial<Record<BuyerMessage['kind'], number>> = {};
    for (const { kind } of messages) kinds[kind] = (kinds[kind] ?? 0) + 1;
    this.logger.info({ kinds }, textOf(messages));
    return true;
  }
}

const textOf = ({ length }: readonly unknown[]): string =>
  length === 1 ? 'a buyer was told' : `${length} buyers were told`;
