import {
  createLogger,
  Database,
  errorText,
  Job,
  OutboundClient,
  OutboundFailedError,
  OutboundRefusedError,
} from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Mailer } from '../channels/mailer.js';
import {
  mailLimits,
  mailBytesMax,
  type Robot,
  type RateLimit,
  type Sent,
  type TeamMessage,
} from '../channels/team-channel.js';
import { isRobotKind, robots } from '../robots/robots.js';
import { ChannelStore, type SavedChannel } from './channel.store.js';
import { combine } from './combine.js';
import { TeamMessageStore } from './team-message.store.js';

/**
 * Sends the waiting messages of each channel as one combined message, as often as the channel's rate limit allows. If several instances
 * run, only one of them sends to a channel at a time.
 */
@Injectable()
export class Sender {
  private readonly log = createLogger('team');

  constructor(
    private readonly database: Database,
    private readonly channels: ChannelStore,
    private readonly messages: TeamMessageStore,
    private readonly outbound: OutboundClient,
    private readonly mailer: Mailer,
  ) {}

  /**
   * Sends to every channel that has waiting messages and whose rate limit allows a message now. A channel that fails is tried again later
   * and does not delay the others.
   */
  @Job({ name: 'team-messages', everyMs: 1_000, watches: ['team_message', 'channel'] })
  async sendAll(stopping: AbortSignal): Promise<void> {
    for (let due = true; due && !stopping.aborted;) due = await this.sendNext(null);
  }

  /**
   * Sends one message that combines all waiting messages of one channel. After a crash between the robot's response and the commit, the
   * message is sent again: the team may get it twice, but never misses it.
   * @param name the channel's name, or null for any channel
   * @returns false if no message is due
   */
  async sendNext(name: string | null): Promise<boolean> {
    const channel = await this.channels.claim(name);
    if (!channel) return false;
    const pending = await this.messages.pendingOf(channel.name);
    if (pending.length === 0) return true;
    const { limits, bytesMax } = limitsOf(channel.kind);
    const sent = await this.send(channel, combine(pending, bytesMax));
    if (!sent.ok) {
      this.log.warn(
        { channel: channel.name, kind: channel.kind, waiting: pending.length },
        `a message to the team was not taken and is tried again: ${sent.error}`,
      );
      await this.channels.noteFailed(channel.name, sent.error, sent.waitMs ?? null);
      return true;
    }
    await this.database.transaction(async (tx) => {
      await this.messages.noteSent(
        tx,
        pending.map(({ id }) => id),
      );
      await this.channels.noteSent(tx, channel.name, limits);
    });
    return true;
  }

  @Job({ name: 'team-messages-tidy', everyMs: 60_000 })
  async tidy(): Promise<void> {
    for (const { channel, count } of await this.messages.giveUp())
      this.log.error({ channel, count }, 'a channel took no message to the team for a day; they are given up');
  }

  private async send(channel: SavedChannel, message: TeamMessage): Promise<Sent> {
    try {
      if (!isRobotKind(channel.kind)) return await this.mailer.notify(channel.url, message);
      const robot: Robot = robots[channel.kind];
      const { url, headers, body } = robot.write(message, channel, Date.now());
      const { isStatusEnough = false } = robot;
      return robot.read(await this.outbound.request(url, { method: 'POST', headers, body, isStatusEnough }));
    } catch (error) {
      if (error instanceof OutboundRefusedError || error instanceof OutboundFailedError)
        return { ok: false, error: errorText(error) };
      this.log.error({ err: error, channel: channel.name }, 'a message to the team could not be written');
      return { ok: false, error: 'internal error' };
    }
  }
}

const limitsOf = (kind: string): { limits: readonly RateLimit[]; bytesMax: number } =>
  isRobotKind(kind) ? robots[kind] : { limits: mailLimits, bytesMax: mailBytesMax };
