import { refuseField, type RequestOf, type Refusal } from '@floodgate/contracts';
import { OutboundClient } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Mailer, mailboxOf } from '../channels/mailer.js';
import { isRobotKind, robots } from '../robots/robots.js';

/** Checks the address of a channel before it is saved. */
@Injectable()
export class ChannelCheck {
  constructor(
    private readonly outbound: OutboundClient,
    private readonly mailer: Mailer,
  ) {}

  /** Null if the channel may be saved. */
  async errorOf({ kind, url, secret }: Required<RequestOf<'saveChannel'>['body']>): Promise<Refusal | null> {
    if (!isRobotKind(kind)) return this.mailError(url, secret);
    if (robots[kind].needsSecret && secret === null) return refuseField('/secret', 'channel-secret-needed');
    return this.outbound.refusalOf(url, '/url');
  }

  warningsAbout(url: string): { warnings?: string[] } {
    return this.outbound.warningsAbout(url);
  }

  private mailError(url: string, secret: string | null): Refusal | null {
    if (mailboxOf(url) === null) return refuseField('/url', 'channel-mailbox-invalid');
    if (secret !== null) return refuseField('/secret', 'mail-channel-has-secret');
    return this.mailer.configured ? null : refuseField('/kind', 'channel-needs-mail-server');
  }
}
