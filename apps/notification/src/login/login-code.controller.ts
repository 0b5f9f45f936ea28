import { accept, because, refuse, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { Settings } from '../settings.js';
import { LoginCodeStore } from './login-code.store.js';
import { loginLinkOf } from './login-link.js';
import { LoginMails } from './login-mails.js';

/** Sends login mails, and checks their codes and links. No response reveals whether an address is known here. */
@Controller()
export class LoginCodeController {
  constructor(
    private readonly codes: LoginCodeStore,
    private readonly mails: LoginMails,
    private readonly settings: Settings,
  ) {}

  @Answers('send-login-code')
  async send(request: RequestOf<'send-login-code'>): Promise<ResponseOf<'send-login-code'>> {
    const refusal = await this.mails.refusal(request);
    if (refusal) return refusal;
    const link = loginLinkOf(request, this.settings.gatewayUrl);
    const added = await this.codes.add(link === null ? { ...request, linkSecret: undefined } : request);
    if (added.result === 'needs-puzzle') return refuse('CHALLENGE_FAILED', 'puzzle-needed');
    if (added.result === 'code') {
      this.mails.start(request, { code: added.code, link });
      return accept({ expiresMs: added.expiresMs, codeLength: added.code.length });
    }
    if (added.result === 'link-only') this.mails.start(request, { code: null, link });
    return refuse('RATE_LIMITED', because('too-many-login-codes', { hasLink: link !== null }), {
      scope: 'account',
      retryAfterMs: added.waitMs,
      hasLink: link !== null,
    });
  }

  @Answers('use-login-code')
  async useCode(request: RequestOf<'use-login-code'>): Promise<ResponseOf<'use-login-code'>> {
    const { isRight, triesLeft } = await this.codes.useCode(request);
    if (isRight) return accept(null);
    const cause = triesLeft > 0 ? 'login-code-wrong' : 'login-code-spent';
    return refuse('UNAUTHENTICATED', cause, { triesLeft });
  }

  @Answers('use-login-link')
  async useLink(request: RequestOf<'use-login-link'>): Promise<ResponseOf<'use-login-link'>> {
    if (await this.codes.useLink(request)) return accept(null);
    return refuse('UNAUTHENTICATED', 'login-link-spent', { triesLeft: 0 });
  }
}
