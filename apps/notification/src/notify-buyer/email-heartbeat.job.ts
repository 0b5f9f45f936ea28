import { heartbeatEveryMs, heartbeatOrdersMax, type RequestOf } from '@floodgate/contracts';
import { Job, RequestClient, RequestError } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Channel } from '../channels/channel.js';
import { OutageStore } from '../channels/smtp/outage.store.js';
import { BuyerMessageStore } from '../delivery/buyer-message.store.js';
import { EventIntake } from './event-intake.js';

/** Tells the order service whether winners' emails are getting out. While they aren't, it stops the clock for those still waiting. */
@Injectable()
export class EmailHeartbeatJob {
  /** If a crash loses these, their winners merely get more time in the next email outage. */
  private readonly done = new Set<string>();
  private oldestRid: string | null = null;
  private hasSignedOff = false;

  constructor(
    private readonly client: RequestClient,
    private readonly channel: Channel,
    private readonly messages: BuyerMessageStore,
    private readonly outages: OutageStore,
    private readonly intake: EventIntake,
  ) {}

  /** The winner's email has been sent, or has failed because of its recipient. */
  noteDone(rid: string): void {
    if (!this.channel.isInstant) this.done.add(rid);
  }

  @Job({ name: 'email-heartbeat', everyMs: heartbeatEveryMs })
  async run(): Promise<void> {
    if (this.hasSignedOff) return;
    const flow = await this.flow();
    try {
      do {
        const done = [...this.done.values().take(heartbeatOrdersMax)];
        await this.client.request('email-heartbeat', { flow, done });
        for (const rid of done) this.done.delete(rid);
      } while (this.done.size >= heartbeatOrdersMax);
      this.hasSignedOff = flow === 'off';
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
    }
  }

  private async flow(): Promise<RequestOf<'email-heartbeat'>['flow']> {
    if (this.channel.isInstant) return 'off';
    // The HTTP fallback carries this heartbeat, but not the events that announce winners.
    if (this.client.fallback.transport !== 'broker') return 'stalled';
    if (this.intake.isStalled) return 'stalled';
    const previousRid = this.oldestRid;
    const oldest = await this.messages.oldestWaitingWin(await this.outages.isFailing('transactional'));
    this.oldestRid = oldest?.rid ?? null;
    if (!oldest) return 'clear';
    // Only the oldest email shows progress. Later ones overtake an email that hangs, awaits a retry or belongs to a crashed instance.
    const hasAdvanced = previousRid !== null && previousRid !== oldest.rid;
    return hasAdvanced && !oldest.hasFailed ? 'moving' : 'stalled';
  }
}
