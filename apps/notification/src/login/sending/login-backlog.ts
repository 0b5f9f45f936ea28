import { gaugeFrom, Job } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Mailer } from '../../channels/mailer.js';
import { LoginQueueStore, type WaitingGroup } from './login-queue.store.js';

/** Counting the queue for each request would cost more than sending the emails. */
const freshMs = 1_000;
/** The speed of a queue can be measured once emails have waited this long. Before that, it only reflects how many were requested. */
const measurableSeconds = 5;
const windowMaxSeconds = 30;

const emailsWaiting = gaugeFrom(
  'floodgate_login_emails_waiting',
  'Login emails that have not been sent yet. All instances report the same number.',
);
const waitSeconds = gaugeFrom(
  'floodgate_login_email_wait_seconds',
  'Expected wait for a login email that is requested now. All instances report the same number.',
);

interface Snapshot {
  groups: WaitingGroup[];
  perSecond: number;
}

/** Estimates how long login emails wait, for guests and for the metrics. */
@Injectable()
export class LoginBacklog {
  private cached: { untilMs: number; snapshot: Promise<Snapshot> } | null = null;

  constructor(
    private readonly queue: LoginQueueStore,
    private readonly mailer: Mailer,
  ) {}

  /** The emails up to this sort key, and the time it takes to send them. */
  async upTo(sortAtMs: number): Promise<{ emails: number; waitMs: number }> {
    if (!this.cached || performance.now() >= this.cached.untilMs)
      this.cached = { untilMs: performance.now() + freshMs, snapshot: this.measure() };
    const { groups, perSecond } = await this.cached.snapshot;
    const emails = groups.reduce((sum, group) => sum + (group.sortSecond * 1_000 <= sortAtMs ? group.emails : 0), 0);
    return { emails, waitMs: Math.round((emails / perSecond) * 1_000) };
  }

  @Job({ name: 'login-backlog', everyMs: 5_000, atStart: true })
  async report(): Promise<void> {
    const { configured } = this.mailer;
    const emails = configured ? (await this.upTo(Infinity)).emails : 0;
    const waitMs = configured ? (await this.upTo(Date.now())).waitMs : 0;
    emailsWaiting.read = () => [[{}, emails]];
    waitSeconds.read = () => [[{}, waitMs / 1_000]];
  }

  /** The measured speed comes first, because it includes slow connections, other instances and the share of orders. */
  private async measure(): Promise<Snapshot> {
    const groups = await this.queue.waiting();
    if (groups.length === 0) return { groups, perSecond: Infinity };
    const busySeconds = groups.reduce((longest, group) => Math.max(longest, group.unclaimedSeconds), 0);
    const seconds = Math.min(busySeconds, windowMaxSeconds);
    const sent = seconds >= measurableSeconds ? await this.queue.countSentWithin(seconds) : 0;
    if (sent > 0) return { groups, perSecond: sent / seconds };
    // Without a known limit, assume that each connection sends one email per second.
    const limit = await this.mailer.perSecond('transactional');
    return { groups, perSecond: limit ?? this.mailer.connectionsOf('transactional') };
  }
}
