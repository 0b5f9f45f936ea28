import type { MailStream } from '../channels/smtp/outage.store.js';
import type { MailKey, MailRows } from './mail-rows.js';
import type { nextStep } from './retry-policy.js';

/** A mail that belongs to this instance. */
export interface ClaimedMail {
  key: MailKey;
  kind: string;
  /** Including this one. */
  attempts: number;
  /** Names the mail in logs, without personal data. */
  about: { rid?: string; saleId?: string };
  /**
   * Writes the mail and sends it. `skipped`: it is no longer true.
   * @throws DeliveryError, or any other error if the mail could not be written
   */
  send(until: AbortSignal): Promise<'sent' | 'skipped'>;
  /** Records the result of `send`. */
  finish(outcome: 'sent' | 'skipped'): Promise<void>;
}

/** A source of mails. It decides which mails are due and what they say; `MailDispatcher` does the rest. */
export interface MailQueue {
  stream: MailStream;
  rows: MailRows;
  /** Replaces the default retry policy. */
  nextStep?: typeof nextStep;
  /** Claims due mails with `claimSetSql`: at most `limit`, and none only if none is due. */
  claim(limit: number, isProbe?: boolean): Promise<ClaimedMail[]>;
}
