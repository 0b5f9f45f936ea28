import {
  accept,
  accountOfMail,
  linkPrefixLength,
  refuseField,
  type Outcome,
  type Refusal,
  type View,
} from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { Inject, Injectable } from '@nestjs/common';
import { gatewayConfigToken, type GatewayConfig } from '../../config.js';
import type { Incoming } from '../../http/incoming.js';
import { rateLimited } from '../../http/rate-limited.js';
import type { LoginPlace } from '../../identity/staff/staff-logins.js';
import { ClientAddresses } from '../../limits/client-address.js';
import { Services } from '../../services.js';
import { LoginLimits } from './login-limits.js';
import { LoginPuzzles } from './login-puzzles.js';
import { LoginSecrets } from './login-secrets.js';
import { returnPageOf } from './return-page.js';

/** The address whose mails the caller can read, as an account. */
export type Proof = Outcome<{ mail: string; returnUrl?: string | undefined }>;

/** Finds out whether somebody can read the mails to an address. The caller decides what token that is worth. */
@Injectable()
export class LoginFlow {
  constructor(
    @Inject(gatewayConfigToken) private readonly config: GatewayConfig,
    private readonly services: Services,
    private readonly addresses: ClientAddresses,
    private readonly limits: LoginLimits,
    private readonly puzzles: LoginPuzzles,
    private readonly secrets: LoginSecrets,
  ) {}

  /** @param placeOf is called only after the limits and the puzzle, because it may ask another service */
  async sendCode(
    request: Incoming,
    body: View.Schema<'LoginCodeRequest'>,
    placeOf?: (mail: string) => Promise<Outcome<LoginPlace>>,
  ): Promise<Outcome<View.Schema<'PendingLogin'>>> {
    const mail = accountOfMail(body.email);
    if (mail === null) return noAddress();
    const client = this.addresses.countedOf(request);
    const demandPuzzle = (): Promise<Refusal> => this.puzzles.demand(mail, this.limits.puzzleFactor(client));
    const { solution, language, saleId, items } = body;
    const hasSolvedPuzzle = solution !== undefined;
    if (!hasSolvedPuzzle && this.limits.needsPuzzle(client)) return demandPuzzle();

    const unsolved = hasSolvedPuzzle ? await this.puzzles.refusal(solution, mail) : null;
    if (unsolved) return unsolved.code === 'CHALLENGE_FAILED' ? demandPuzzle() : unsolved;
    const place = (await placeOf?.(mail)) ?? accept({});
    if (!place.ok) return place;
    const loginId = body.loginId ?? this.secrets.newLoginId(mail);
    const sent = await this.services.request('send-login-code', {
      ...place.value,
      mail,
      loginId,
      linkPrefix: this.secrets.newLinkPrefix(mail),
      client: this.secrets.clientHash(client),
      language,
      saleId,
      items,
      returnPage: returnPageOf(body.returnUrl, this.config.CORS_ORIGINS),
      hasSolvedPuzzle,
    });
    if (!sent.ok) return sent.code === 'CHALLENGE_FAILED' ? demandPuzzle() : sent;
    this.limits.codeWasSent(client);
    const { expiresMs, ...details } = sent.value;
    return accept({ loginId, email: mail, expiresAt: isoTime(expiresMs), ...details });
  }

  async statusOf(
    request: Incoming,
    { email, loginId }: View.Schema<'LoginCodeStatusRequest'>,
  ): Promise<Outcome<View.Schema<'LoginCodeStatus'>>> {
    const mail = accountOfMail(email);
    if (mail === null) return noAddress();
    const isSigned = this.secrets.isSigned(loginId, mail);
    // Polls have their own bucket, so that they cannot use up the tries of the code.
    const waitMs = isSigned
      ? this.limits.takeTryOfSecret(`status ${loginId}`)
      : this.limits.takeTryOfClient(this.addresses.countedOf(request));
    if (waitMs > 0) return rateLimited({ scope: isSigned ? 'account' : 'ip', waitMs });
    const status = await this.services.request('get-login-code-status', { mail, loginId });
    if (!status.ok || status.value.state !== 'waiting') return status;
    const { expiresMs, ...waiting } = status.value;
    return accept({ ...waiting, expiresAt: isoTime(expiresMs) });
  }

  async useCode(request: Incoming, body: View.Schema<'LoginCodeTry'>, area?: LoginPlace['area']): Promise<Proof> {
    const mail = accountOfMail(body.email);
    if (mail === null) return noAddress();
    // Chinese keyboards write wide digits, and pasted codes have blanks. A text that is no code costs no try.
    const code = body.code.normalize('NFKC').replaceAll(/[\s\p{Pd}\p{Cf}]/gu, '');
    if (!/^\d{6,10}$/.test(code)) return refuseField('/code', 'login-code-malformed');
    const { loginId } = body;
    return this.use(request, mail, loginId, () =>
      this.services.request('use-login-code', { mail, area, loginId, code }),
    );
  }

  async useLink(request: Incoming, body: View.Schema<'LoginLinkTry'>, area?: LoginPlace['area']): Promise<Proof> {
    const mail = accountOfMail(body.email);
    if (mail === null) return noAddress();
    const { secret: linkSecret, loginId } = body;
    const check = () => this.services.request('use-login-link', { mail, area, linkSecret, loginId });
    const proof = await this.use(request, mail, linkSecret.slice(0, linkPrefixLength), check);
    // Anybody can edit a link, so its page is checked again.
    return proof.ok ? accept({ mail, returnUrl: returnPageOf(body.returnUrl, this.config.CORS_ORIGINS) }) : proof;
  }

  /** The limits here only spare the database: it counts the tries of each code itself. */
  private async use(
    request: Incoming,
    mail: string,
    secret: string,
    check: () => Promise<Outcome<null>>,
  ): Promise<Proof> {
    const client = this.addresses.countedOf(request);
    const isSigned = this.secrets.isSigned(secret, mail);
    const waitMs = isSigned ? this.limits.takeTryOfSecret(secret) : this.limits.takeTryOfClient(client);
    if (waitMs > 0) return rateLimited({ scope: isSigned ? 'account' : 'ip', waitMs });
    const checked = await check();
    if (!checked.ok) return checked;
    this.limits.hasLoggedIn(client);
    return accept({ mail });
  }
}

const noAddress = (): Refusal => refuseField('/email', 'login-address-malformed');
