import { setTimeout as sleep } from 'node:timers/promises';
import { refuse, type RequestOf, type Refusal } from '@floodgate/contracts';
import { Shutdown } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { MailPriority } from '../channels/mail-turns.js';
import { Mailer } from '../channels/mailer.js';
import { OutageStore } from '../channels/smtp/outage.store.js';
import { MailComposer, type ComposedMail } from '../compose/mail-composer.js';
import { sendLoginMail } from '../delivery/send-login-mail.js';
import { Settings } from '../settings.js';
import { codeLifeMs } from './code-rules.js';
import { loginMailOf, type LoginMethods } from './login-mail.js';

/** More mails than this would arrive so late that their buyers have asked again. */
const waitingMax = 2_000;
/** How long a stopping service goes on sending. */
const stopMs = 5_000;

type Request = RequestOf<'send-login-code'>;

/** Sends login mails. They wait only in memory, so that no code or link is stored. After a crash, the buyer asks again. */
@Injectable()
export class LoginMails {
  /** The mails that are being sent, each with the client that asked for it. */
  private readonly waiting = new Map<Promise<void>, string>();
  private readonly stopped = new AbortController();

  constructor(
    private readonly mailer: Mailer,
    private readonly composer: MailComposer,
    private readonly outages: OutageStore,
    private readonly settings: Settings,
    shutdown: Shutdown,
  ) {
    shutdown.onDrain('login mails', async () => {
      await Promise.race([Promise.all(this.waiting.keys()), sleep(stopMs, undefined, { ref: false })]);
      this.stopped.abort();
    });
  }

  /** Why no mail can be sent for this request now; null if one can. */
  async refusal({ area, client }: Request): Promise<Refusal | null> {
    if (area === 'staff' && !this.mailer.configured) return refuse('UNAVAILABLE', 'smtp-not-configured');
    if (area !== 'staff' && !this.settings.mailsLogins) return refuse('UNAVAILABLE', 'buyer-mail-not-configured');
    if (await this.outages.isDown('transactional')) return refuse('UNAVAILABLE', 'mail-server-down');
    return this.hasRoomFor(client) ? null : refuse('OVERLOADED', 'too-many-login-mails');
  }

  /** Returns at once: the time and the response of the mail server would reveal whether the mailbox exists. */
  start(request: Request, methods: LoginMethods): void {
    const sending = this.send(request, methods).finally(() => this.waiting.delete(sending));
    this.waiting.set(sending, request.client);
  }

  /** Clients that have filled the queue cannot keep out the others, who have as much room again. */
  private hasRoomFor(client: string): boolean {
    const { size } = this.waiting;
    return size < waitingMax || (size < 2 * waitingMax && !this.waiting.values().some((other) => other === client));
  }

  private async send(request: Request, methods: LoginMethods): Promise<void> {
    const { mail: to, area, language = this.settings.reader.language, hasSolvedPuzzle } = request;
    const priority: MailPriority = hasSolvedPuzzle ? 'frequent-login' : 'login';
    const until = AbortSignal.any([this.stopped.signal, AbortSignal.timeout(codeLifeMs)]);
    const write = async (): Promise<ComposedMail> => {
      const isStaff = area === 'staff';
      const { name: shop, ...sale } = await this.composer.senderFor(isStaff ? undefined : request.saleId);
      return this.composer.compose({ ...loginMailOf(methods, { language, shop, isStaff }), ...sale }, language);
    };
    await sendLoginMail({ to, priority, until, write }, this.mailer, this.outages);
  }
}
