import { accept, refuse, type Refusal } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { Controller, Inject } from '@nestjs/common';
import { MailLoginTokens } from '../../identity/mail-login-tokens.js';
import { Operation, type OperationResult, type Call } from '../../openapi/operation.decorator.js';
import { LoginFlow, type Proof } from './login-flow.js';

/** Buyers log in with the code or the link in a mail. */
@Controller()
export class MailLoginController {
  /** @param tokens null without MAIL_LOGIN_SECRET */
  constructor(
    @Inject(MailLoginTokens) private readonly tokens: MailLoginTokens | null,
    private readonly flow: LoginFlow,
  ) {}

  @Operation('requestLoginCode')
  async requestLoginCode({ body, request }: Call<'requestLoginCode'>): Promise<OperationResult> {
    return this.tokens ? await this.flow.sendCode(request, body) : switchedOff();
  }

  @Operation('getLoginCodeStatus')
  async getLoginCodeStatus({ body, request }: Call<'getLoginCodeStatus'>): Promise<OperationResult> {
    return this.tokens ? await this.flow.statusOf(request, body) : switchedOff();
  }

  @Operation('logInWithCode')
  async logInWithCode({ body, request }: Call<'logInWithCode'>): Promise<OperationResult> {
    return this.tokens ? tokenFor(await this.flow.useCode(request, body), this.tokens) : switchedOff();
  }

  @Operation('logInWithLink')
  async logInWithLink({ body, request }: Call<'logInWithLink'>): Promise<OperationResult> {
    return this.tokens ? tokenFor(await this.flow.useLink(request, body), this.tokens) : switchedOff();
  }
}

function tokenFor(proof: Proof, tokens: MailLoginTokens): OperationResult {
  if (!proof.ok) return proof;
  const { mail, returnUrl } = proof.value;
  const { token, expiresMs } = tokens.issue(mail, Date.now());
  return accept({ token, accountId: mail, expiresAt: isoTime(expiresMs), returnUrl });
}

const switchedOff = (): Refusal => refuse('NOT_FOUND', 'mail-login-off');
