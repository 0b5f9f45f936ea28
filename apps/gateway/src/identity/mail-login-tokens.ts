import { isRecord, type Verified } from './jwt-claims.js';
import { Keyring } from './keyring.js';
import type { EndedLogins } from './logout/ended-logins.js';
import { readPart } from './signature.js';

/** The `typ` in the header. It tells these tokens from those of a shop or an identity provider. */
export const mailLoginType = 'floodgate-mail-login+jwt';
/** Long enough that buyers can log in when a sale is announced. It must stay below `endedLoginsKeptDays`. */
const lifeSeconds = 30 * 86_400;

/**
 * The tokens of buyers who have logged in by mail. They have keys of their own, and no claim for roles or a merchant. So they are a
 * buyer's, whatever the address is, and whatever the `JWT_` settings say.
 */
export class MailLoginTokens {
  private readonly keys: Keyring;

  /** @param secrets tokens are signed with the first, and accepted with any */
  constructor(
    secrets: readonly string[],
    private readonly endedLogins?: EndedLogins,
  ) {
    this.keys = new Keyring(secrets, 'mail login');
  }

  issue(mail: string, nowMs: number): { token: string; expiresMs: number } {
    // With milliseconds, so that a login is not taken for one of those that were ended in the same second.
    const iat = (this.endedLogins?.issueTimeFor(mail, nowMs) ?? nowMs) / 1_000;
    const exp = Math.floor(iat) + lifeSeconds;
    return { token: this.keys.signJwt({ sub: mail, iat, exp }, mailLoginType), expiresMs: exp * 1_000 };
  }

  /** Null if the token is not signed with one of the keys. The caller checks the time. */
  read(keyId: unknown, [header, payload, signature]: readonly [string, string, string]): Verified | null {
    if (typeof keyId !== 'string' || !this.keys.hasSigned(keyId, `${header}.${payload}`, signature)) return null;
    const claims = readPart(payload);
    if (!isRecord(claims)) return null;
    const { sub, iat, exp } = claims;
    if (typeof sub !== 'string' || typeof iat !== 'number' || typeof exp !== 'number') return null;
    return {
      actor: { accountId: sub, roles: ['buyer'] },
      mail: sub,
      isMailLogin: true,
      issuedMs: Math.round(iat * 1_000),
      notBeforeMs: 0,
      expiresMs: exp * 1_000,
    };
  }
}
