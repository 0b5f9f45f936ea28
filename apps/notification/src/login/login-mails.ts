import { setTimeout as sleep } from 'node:timers/promises';
import { refuse, type Refusal } from '@floodgate/contracts';
import { createLogger, Shutdown } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { MailPriority } from '../channels/mail-turns.js';
import { Mailer, mailFault } from '../channels/mailer.js';
import { Settings } from '../settings.js';
import { html, plainText } from '../tell-buyer/letter.layout.js';
import { codeLifeMs } from './code-rules.js';
import { loginLetterOf } from './login-letter.js';

/** More mails than this would arrive so late that their buyers have asked again. */
const waitingMax = 2_000;
/** The waits before the attempts. After the last one, the buyer has asked for a new code. */
const waitsMs = [0, 2_000, 10_000, 30_000];
/** For this long after the mail server has accepted no mail at all, buyers are told so, and do not wait for a code in vain. */
const awayMs = 5_000;
/** How long a stopping service goes on sending. */
const stopMs = 5_000;

interface LoginMail {
  to: string;
  code: string;
  language: string;
  priority: MailPriority;
}

/** Sends the mails with login codes. They wait only in memory, so that no code is stored. After a crash, the buyer asks again. */
@Injectable()
export class LoginMails {
  private readonly log = createLogger('login');
  private readonly waiting = new Set<Promise<void>>();
  private readonly stopped = new AbortController();
  private awayUntilMs = 0;

  constructor(
    private readonly mailer: Mailer,
    private readonly settings: Settings,
    shutdown: Shutdown,
  ) {
    shutdown.onDrain('login mails', async () => {
      await Promise.race([Promise.all(this.waiting), sleep(stopMs, undefined, { ref: false })]);
      this.stopped.abort();
    });
  }

  /** Why no code can be sent now; null if one can. */
  refusal(): Refusal | null {
    if (!this.settings.mailsLogins)
      return refuse('UNAVAILABLE', 'The notification service needs SMTP_URL, and BUYER_MAIL as {mail} or {accountId}.');
    if (performance.now() < this.awayUntilMs) return refuse('UNAVAILABLE', 'The mail server accepts no mails.');
    return this.waiting.size >= waitingMax ? refuse('OVERLOADED', 'Too many login codes wait to be sent.') : null;
  }

  /** Returns at once: the time and the answer of the mail server would reveal whether the mailbox exists. */
  start(mail: LoginMail): void {
    const sending = this.send(mail).finally(() => this.waiting.delete(sending));
    this.waiting.add(sending);
  }

  private async send({ to, code, language, priority }: LoginMail): Promise<void> {
    const letter = loginLetterOf(code, language, this.settings.shopName);
    const until = AbortSignal.any([this.stopped.signal, AbortSignal.timeout(codeLifeMs)]);
    const mail = {
      to,
      subject: letter.subject,
      text: plainText(letter),
      html: html(letter, language),
      priority,
      until,
    };
    for (const waitMs of waitsMs) {
      await sleep(waitMs, undefined, { ref: false });
      const fault = await this.mailer.send(mail).then(() => null, mailFault);
      if (fault === null) return;
      this.log.warn(`a login code was not sent: ${fault.text}`);
      if (fault.kind === 'refused' || until.aborted) return;
      if (fault.kind === 'away') this.awayUntilMs = performance.now() + awayMs;
    }
  }
}
