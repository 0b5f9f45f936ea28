import { randomBytes } from 'node:crypto';
import { accept, loginMailSchema, personOf, refuse, refuseField, type Refusal } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { Controller, Inject } from '@nestjs/common';
import { ClientAddresses } from '../../limits/client-address.js';
import { Operation, type Answer, type Call } from '../../openapi/operation.decorator.js';
import { Services } from '../../services.js';
import { LoginLimits } from './login-limits.js';
import { LoginPuzzles } from './login-puzzles.js';
import { MailLoginTokens } from '../../identity/mail-login.tokens.js';

/** Buyers log in with a code that they get by mail. */
@Controller()
export class MailLoginController {
  /** @param tokens null without MAIL_LOGIN_SECRET */
  constructor(
    @Inject(MailLoginTokens) private readonly tokens: MailLoginTokens | null,
    private readonly services: Services,
    private readonly addresses: ClientAddresses,
    private readonly limits: LoginLimits,
    private readonly puzzles: LoginPuzzles,
  ) {}

  @Operation('requestLoginCode')
  async requestLoginCode({ body, request }: Call<'requestLoginCode'>): Promise<Answer> {
    if (!this.tokens) return switchedOff();
    const mail = accountOf(body.email);
    if (mail === null) return noAddress();
    const address = this.addresses.countedOf(request);
    const limited = this.limits.refusal('code', address);
    if (limited) return limited;

    const { solution, language, loginId = randomBytes(16).toString('base64url') } = body;
    const hasSolvedPuzzle = solution !== undefined;
    if (!hasSolvedPuzzle && this.limits.needsPuzzle(address)) return this.puzzles.demand(mail, address);
    const unsolved = hasSolvedPuzzle ? await this.puzzles.refusal(solution, mail) : null;
    const client = this.tokens.clientHash(address);
    const sent =
      unsolved ?? (await this.services.ask('send-login-code', { mail, loginId, client, language, hasSolvedPuzzle }));
    if (sent.ok) return accept({ loginId, email: mail, expiresAt: isoTime(sent.value.expiresMs) });
    return sent.code === 'CHALLENGE_FAILED' ? this.puzzles.demand(mail, address) : sent;
  }

  @Operation('logInWithCode')
  async logInWithCode({ body, request }: Call<'logInWithCode'>): Promise<Answer> {
    if (!this.tokens) return switchedOff();
    const mail = accountOf(body.email);
    if (mail === null) return noAddress();
    // Chinese keyboards write wide digits, and pasted codes have blanks. A text that is no code costs no try.
    const code = body.code.normalize('NFKC').replaceAll(/[\s\p{Pd}\p{Cf}]/gu, '');
    if (!/^\d{6,10}$/.test(code)) return refuseField('/code', 'must have 6 to 10 digits', 'This is not a login code.');
    const limited = this.limits.refusal('try', this.addresses.countedOf(request));
    if (limited) return limited;

    const used = await this.services.ask('use-login-code', { mail, loginId: body.loginId, code });
    if (!used.ok) return used;
    const { token, expiresMs } = this.tokens.issue(mail, Date.now());
    return accept({ token, accountId: mail, expiresAt: isoTime(expiresMs) });
  }
}

/** All spellings of an address are one account: the one that audiences, limits and the block list compare. */
function accountOf(typed: string): string | null {
  const mail = loginMailSchema.safeParse(typed.trim());
  return mail.success ? personOf(mail.data) : null;
}

const switchedOff = (): Refusal => refuse('NOT_FOUND', 'The login by mail is off. MAIL_LOGIN_SECRET switches it on.');
const noAddress = (): Refusal =>
  refuseField('/email', 'must be a mail address in ASCII, such as ann@shop.example', 'This is not a mail address.');
