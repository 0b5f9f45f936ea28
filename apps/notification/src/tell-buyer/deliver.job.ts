import { setTimeout as sleep } from 'node:timers/promises';
import { backOffDelay, createLogger, errorText, InfrastructureError, Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Channel, ChannelAwayError, MessageRefusedError } from '../channels/channel.js';
import { ContactStore } from './contact.store.js';
import { BuyerMessageStore, claimMs, type ClaimedMessage } from './buyer-message.store.js';

/** How often the job looks for new messages while others are being sent. Sending one can take minutes. */
const lookMs = 1_000;
/**
 * The job claims this many messages at once for each message that can be sent at the same time. One query per message would take longer
 * than the mail.
 */
const claimsPerPlace = 10;
/** How long a stopping service waits for the receivers' answers. A message without an answer is delivered again. */
const stopMs = 10_000;
const firstWaitSeconds = 30;
const longestWaitSeconds = 900;

/**
 * Delivers the pending messages to buyers, a few at the same time. Each delivery is recorded at once, so that a crash repeats only the few
 * messages that were being sent.
 */
@Injectable()
export class DeliverJob {
  private readonly log = createLogger('buyer-messages');

  constructor(
    private readonly messages: BuyerMessageStore,
    private readonly channel: Channel,
    private readonly contacts: ContactStore,
  ) {}

  @Job({ name: 'buyer-messages', everyMs: 1_000, watches: ['buyer_message'] })
  async run(stopping: AbortSignal): Promise<void> {
    const until = laterThan(stopping, stopMs);
    const { parallelMax } = this.channel;
    const onTheirWay = new Map<ClaimedMessage, Promise<void>>();
    let next: ClaimedMessage[] = [];
    let renewAtMs = performance.now() + claimMs / 3;
    let failure: unknown = null;
    for (;;) {
      // The remaining claimed messages are not sent. Their claims expire.
      if (stopping.aborted || failure !== null) next = [];
      else if (next.length === 0 && onTheirWay.size < parallelMax)
        next = await this.messages.claim(parallelMax * claimsPerPlace);
      for (const message of next.splice(0, parallelMax - onTheirWay.size)) {
        const delivery = this.deliver(message, until)
          .catch((error: unknown) => {
            failure = error;
          })
          .finally(() => onTheirWay.delete(message));
        onTheirWay.set(message, delivery);
      }
      if (onTheirWay.size === 0) break;
      await Promise.race([...onTheirWay.values(), sleep(lookMs, undefined, { ref: false })]);
      if (performance.now() < renewAtMs) continue;
      await this.messages.renew([...onTheirWay.keys(), ...next]);
      renewAtMs = performance.now() + claimMs / 3;
    }
    // Reports the failure: after repeated failures, the waits between the runs grow.
    if (failure !== null) throw failure;
  }

  @Job({ name: 'buyer-messages-tidy', everyMs: 60_000 })
  async tidy(): Promise<void> {
    await this.contacts.forgetOldAddresses();
    const count = await this.messages.giveUpOld();
    if (count > 0) this.log.error({ count }, 'nobody took these messages to buyers for a day; they are given up');
  }

  /** @throws InfrastructureError if the channel accepts no messages at the moment */
  private async deliver(message: ClaimedMessage, until: AbortSignal): Promise<void> {
    const { rid, kind, attempts } = message;
    try {
      await this.channel.deliver(message, until);
    } catch (error) {
      if (error instanceof MessageRefusedError) {
        this.log.error({ rid, kind }, `a message to a buyer was refused and is given up: ${error.message}`);
        return this.messages.giveUp(message);
      }
      await this.messages.noteFailed(message, backOffDelay(attempts, firstWaitSeconds, longestWaitSeconds));
      if (error instanceof ChannelAwayError) throw new InfrastructureError(`messages to buyers wait: ${error.message}`);
      this.log.warn({ rid, kind, attempts }, `a message to a buyer is tried again later: ${errorText(error)}`);
      return;
    }
    await this.messages.noteDelivered(message);
  }
}

/** Aborted `ms` after the given signal. */
export function laterThan(signal: AbortSignal, ms: number): AbortSignal {
  const later = new AbortController();
  signal.addEventListener('abort', () => setTimeout(() => later.abort(), ms).unref(), { once: true });
  return later.signal;
}
