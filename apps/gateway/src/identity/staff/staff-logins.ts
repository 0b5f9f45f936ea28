import { randomBytes } from 'node:crypto';
import {
  accept,
  refuse,
  staffTokenPrefix,
  type RequestOf,
  type Outcome,
  type StaffLoginView,
} from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import { Inject, Injectable } from '@nestjs/common';
import { gatewayConfigToken, type GatewayConfig } from '../../config.js';
import { isRefusal, Services, NoResponseError } from '../../services.js';
import { hashOf } from '../api-keys/api-key-secret.js';
import type { Identity } from '../jwt.js';
import { StoredSecrets, type ValidSecret } from '../stored-secrets.js';
import { consoleUrlOf } from './console-url.js';

/** What a login mail to staff needs, and one to a buyer does not. */
export type LoginPlace = Pick<RequestOf<'send-login-code'>, 'area' | 'pageUrl' | 'isKnown'>;

const tokenBytes = 24;
const wholeToken = new RegExp(`^${staffTokenPrefix}[0-9a-f]{${tokenBytes * 2}}$`);
/** Operators need the console most while Postgres is away. The list cannot change then, so the last response is almost always right. */
const outageMs = 15 * 60_000;

/** The logins of the staff list. A token is random and has no claims, so its roles are always those that the list has now. */
@Injectable()
export class StaffLogins {
  private readonly tokens = new StoredSecrets({
    name: 'check staff logins',
    findValid: (hashes) => this.findValid(hashes),
    outageMs,
  });

  constructor(
    @Inject(gatewayConfigToken) private readonly config: GatewayConfig,
    private readonly services: Services,
  ) {}

  get isOn(): boolean {
    return this.config.STAFF_MAIL_LOGIN;
  }

  /** What the mail to this address needs. Nothing of it may reach the response to the request for a code. */
  async placeOf(email: string): Promise<Outcome<LoginPlace>> {
    const found = await this.services.request('find-staff-member', {
      fixedOperators: this.config.STAFF_OPERATORS,
      email,
    });
    if (!found.ok) return found;
    const { isListed, needsStaffHost } = found.value;
    return accept({ area: 'staff', isKnown: isListed, pageUrl: consoleUrlOf(this.config, needsStaffHost) });
  }

  /** Call it only for the owner of the mailbox: a refusal tells that the address is not listed. */
  async start(email: string): Promise<Outcome<StaffLoginView>> {
    const token = staffTokenPrefix + randomBytes(tokenBytes).toString('hex');
    const fixedOperators = this.config.STAFF_OPERATORS;
    const started = await this.services.request('start-staff-login', { fixedOperators, email, hash: hashOf(token) });
    return started.ok ? accept({ token, accountId: email, expiresAt: isoTime(started.value.expiresMs) }) : started;
  }

  /** @returns the caller; a promise if promotion must be asked */
  verify(token: string): Identity | Promise<Identity> {
    return this.isOn && wholeToken.test(token) ? this.tokens.verify(hashOf(token)) : null;
  }

  /** The token is verified first, because that bounds what a flood of wrong tokens costs Postgres. */
  async end(token: string, everywhere: boolean): Promise<Outcome<null>> {
    const caller = await this.verify(token);
    if (caller === null) return accept(null);
    if (caller === 'unavailable') return refuse('UNAVAILABLE', 'token-unchecked');
    const ended = await this.services.request('log-out-staff', { hash: hashOf(token), everywhere });
    this.forget(caller.accountId);
    return ended;
  }

  /** Makes the next request of this address ask promotion again. */
  forget(email: string): void {
    this.tokens.forget(email);
  }

  private async findValid(hashes: string[]): Promise<ValidSecret[]> {
    const fixedOperators = this.config.STAFF_OPERATORS;
    const response = await this.services.request('check-staff-logins', { fixedOperators, hashes });
    if (isRefusal(response)) throw new NoResponseError(response);
    return response.logins;
  }
}
