import { backOffDelay, createLogger, errorText, InfrastructureError } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { laterThan } from '../tell-buyer/deliver.job.js';
import { ChannelAwayError, MessageRefusedError } from './channel.js';
import { Mailer } from './mailer.js';

/** How long a bulk mail belongs to the instance that claimed it. */
export const claimMs = 5 * 60_000;
/** Sending ends before the claim does, so that no other instance sends the same mail meanwhile. */
const sendMs = claimMs - 60_000;
/** How long a stopping service waits for the mail server's answers. */
const stopMs = 10_000;
const firstWaitSeconds = 30;
const longestWaitSeconds = 300;

/** A claimed mail of a long list. */
export interface BulkMail {
  saleId: string;
  kind: string;
  attempts: number;
  /** Sends the mail and records that. @throws as `Channel.deliver` */
  send(until: AbortSignal): Promise<void>;
  retryLater(waitSeconds: number): Promise<void>;
  giveUp(): Promise<void>;
}

/** Sends the mails of long lists. Each is claimed just before it leaves, so that it is still true, and a crash repeats only a few. */
@Injectable()
export class BulkSender {
  private readonly log = createLogger('bulk-mails');
  private stopped: AbortSignal | undefined;

  constructor(private readonly mailer: Mailer) {}

  /** Sends up to `countMax` mails, a few at the same time. @returns how many were claimed */
  async send(countMax: number, claim: () => Promise<BulkMail | undefined>, stopping: AbortSignal): Promise<number> {
    const stopped = (this.stopped ??= laterThan(stopping, stopMs));
    let [left, claimed] = [countMax, 0];
    const work = async (): Promise<void> => {
      while (left-- > 0 && !stopping.aborted) {
        const mail = await claim();
        if (!mail) return;
        claimed++;
        await this.deliver(mail, stopped);
      }
    };
    const stopAll = (error: unknown): never => {
      left = 0;
      throw error;
    };
    const results = await Promise.allSettled(
      Array.from({ length: this.mailer.bulkConnections }, () => work().catch(stopAll)),
    );
    for (const result of results) if (result.status === 'rejected') throw result.reason;
    return claimed;
  }

  /** @throws InfrastructureError if no mail can be sent at the moment */
  private async deliver(mail: BulkMail, stopped: AbortSignal): Promise<void> {
    const { saleId, kind, attempts } = mail;
    try {
      await mail.send(AbortSignal.any([stopped, AbortSignal.timeout(sendMs)]));
    } catch (error) {
      if (error instanceof MessageRefusedError) {
        this.log.warn({ saleId, kind }, `a mail was refused and is given up: ${error.message}`);
        return mail.giveUp();
      }
      await mail.retryLater(backOffDelay(attempts, firstWaitSeconds, longestWaitSeconds));
      if (error instanceof ChannelAwayError) throw new InfrastructureError(`bulk mails wait: ${error.message}`);
      this.log.warn({ saleId, kind, attempts }, `a mail is tried again later: ${errorText(error)}`);
    }
  }
}
