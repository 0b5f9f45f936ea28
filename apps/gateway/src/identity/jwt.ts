import type { KeyObject } from 'node:crypto';
import { isBuyer, isStaffOrMerchant, type Actor } from '@floodgate/contracts';
import { Logger } from '@nestjs/common';
import { signJwt } from '@floodgate/contracts/sign-jwt';
import QuickLRU from 'quick-lru';
import {
  accountOfSubject,
  claimsReader,
  isRecord,
  mismatch,
  shopClaimsReader,
  type TokenRules,
  type Verified,
} from './jwt-claims.js';
import type { KeySet } from './key-set.js';
import type { EndedLogins, Login } from './logout/ended-logins.js';
import { mailLoginType, type MailLoginTokens } from './mail-login-tokens.js';
import { isSignedBy, readPart, signingKey } from './signature.js';
import type { ShopLogin } from './shop-logins.js';

/** Clocks of issuer and gateway may differ by this much. */
export const leewayMs = 5_000;
/** A sale's buyers send the same token many times within seconds. quick-lru keeps up to twice as many, about 10 MB. */
const tokensMax = 10_000;
/** Longer than any token we issue. Longer ones are refused without hashing them. */
const tokenCharactersMax = 4_096;
/** The most causes of refused tokens that are logged. */
const causesMax = 20;
/** A cause is needed only until its request is answered. */
const refusedMax = 100;

/** The caller. Null if the token is invalid; `unavailable` if it cannot be checked at the moment. */
export type Identity = Actor | null | 'unavailable';

export interface JwtKeys {
  /** For HS256. Two while the secret is rotated. */
  secrets: readonly string[];
  /** Also for HS256, but only for the buyers of some merchants. */
  shopLogins?: readonly ShopLogin[];
  /** For RS256, ES256 and EdDSA. */
  keySet?: KeySet | undefined;
  rules?: TokenRules;
  /** For the tokens that `keySet` verifies. Default: `rules`. */
  providerRules?: TokenRules;
  /** For the tokens of buyers who have logged in by mail. `rules` do not apply to them. */
  mailLogin?: MailLoginTokens | null;
  /** Refuses the tokens of buyers whose logins were ended. */
  endedLogins?: EndedLogins | null;
  /** Called once for each token, with its mail address. */
  seeMail?: ((actor: Actor, mail: string | null) => void) | undefined;
}

interface CachedIdentity extends Verified, Login {
  /** Only logins of buyers can be ended, so that the support cannot log out an operator. */
  isBuyer: boolean;
  /**
   * The edition of the key set that verified the token. Null for HS256, whose secrets do not change while the process
   * runs.
   */
  edition: number | null;
}

/**
 * Verifies bearer tokens. HS256 is our own code: a general library takes eight times as long, which is more than the
 * rest of the request. The key set verifies the other algorithms, once per token. Each algorithm has its own keys, so a
 * token cannot claim another algorithm. `jku`, `jwk`, `x5u` and similar header fields are ignored.
 */
export class JwtVerifier {
  /** Whether a buyer's token was signed with a secret that also signs staff tokens, which suggests that a shop holds it. */
  hasSeenBuyerWithStaffSecret = false;
  /** Whether a shop is signing tokens with a secret whose merchants no operator has named. */
  hasSeenShopWithoutMerchants = false;
  private readonly secrets: readonly KeyObject[];
  private readonly shops: readonly { key: KeyObject; merchantIds: string[] }[];
  private readonly keySet: KeySet | undefined;
  private readonly mailLogin: MailLoginTokens | null;
  private readonly endedLogins: EndedLogins | null;
  private readonly type: string | undefined;
  private readonly readClaims: (claims: unknown) => Verified | string;
  private readonly readProviderClaims: (claims: unknown) => Verified | string;
  private readonly readShopClaims: ReturnType<typeof shopClaimsReader>;
  private readonly seeMail: JwtKeys['seeMail'];
  private readonly logger = new Logger('JwtVerifier');
  private readonly logged = new Set<string>();
  private readonly cache = new QuickLRU<string, CachedIdentity>({ maxSize: tokensMax });
  private readonly refused = new QuickLRU<string, string>({ maxSize: refusedMax });

  constructor({
    secrets,
    shopLogins = [],
    keySet,
    rules = {},
    providerRules = rules,
    mailLogin = null,
    endedLogins = null,
    seeMail,
  }: JwtKeys) {
    this.mailLogin = mailLogin;
    this.endedLogins = endedLogins;
    this.seeMail = seeMail;
    this.secrets = secrets.map(signingKey);
    this.shops = shopLogins.map(({ secret, merchantIds }) => ({ key: signingKey(secret), merchantIds }));
    this.keySet = keySet;
    this.type = rules.type === undefined ? undefined : mediaType(rules.type);
    this.readClaims = claimsReader(rules);
    this.readProviderClaims = claimsReader(providerRules);
    this.readShopClaims = shopClaimsReader(rules);
  }

  /**
   * @returns the caller; a promise only if the key set must verify a token that is not cached.
   * @param nowMs epoch milliseconds
   */
  verify(token: string, nowMs: number): Identity | Promise<Identity> {
    const known = this.cache.get(token);
    // A token is not trusted for longer than the key that signed it.
    if (known && (known.edition === null || known.edition === this.keySet?.edition))
      return this.identityAt(known, nowMs);
    if (token.length > tokenCharactersMax) return null;
    const [header, payload, signature, ...rest] = token.split('.');
    if (header === undefined || payload === undefined || signature === undefined || rest.length > 0) return null;
    const head = readPart(header);
    // `crit` lists extensions that the verifier must support. This verifier supports none.
    if (!isRecord(head) || 'crit' in head) return null;
    if (this.mailLogin && head['typ'] === mailLoginType)
      return this.accept(token, this.mailLogin.read(head['kid'], [header, payload, signature]), null, nowMs);
    if (head['alg'] !== 'HS256')
      return this.keySet?.isFor(head['alg']) ? this.verifyByKeySet(this.keySet, token, head, nowMs) : null;
    return this.accept(token, this.readBySecret(head, [header, payload, signature]), null, nowMs);
  }

  /**
   * Why {@link verify} has just refused a token with a valid signature. Null for all other tokens, so that a forged token
   * learns nothing about the settings.
   */
  whyRefused(token: string, nowMs: number): string | null {
    const known = this.cache.peek(token);
    if (!known) return this.refused.peek(token) ?? null;
    if (actorAt(known, nowMs)) return this.identityAt(known, nowMs) ? null : 'its login was ended';
    return nowMs < known.notBeforeMs ? 'it is not valid yet (claim `nbf`)' : 'it has expired (claim `exp`)';
  }

  /** When a token was issued that {@link verify} has just accepted. Null if it does not say. */
  issuedMsOf(token: string): number | null {
    return this.cache.peek(token)?.issuedMs ?? null;
  }

  /** Runs for each request, because a login can end while its token is cached. */
  private identityAt(known: CachedIdentity, nowMs: number): Identity {
    const actor = actorAt(known, nowMs);
    if (actor === null || !known.isBuyer || this.endedLogins === null) return actor;
    if (!this.endedLogins.isLoaded) return 'unavailable';
    return this.endedLogins.hasEnded(known) ? null : actor;
  }

  /** The secret that signed a token decides how its claims are read. Null if none did. */
  private readBySecret(
    head: Record<string, unknown>,
    [header, payload, signature]: readonly [string, string, string],
  ): Verified | string | null {
    const hasSigned = (key: KeyObject): boolean => isSignedBy(key, `${header}.${payload}`, signature);
    if (!this.secrets.some(hasSigned)) {
      const shop = this.shops.find(({ key }) => hasSigned(key));
      this.hasSeenShopWithoutMerchants ||= shop?.merchantIds.length === 0;
      return shop ? this.readShopClaims(readPart(payload), shop.merchantIds) : null;
    }
    const read = this.wrongType(head) ?? this.readClaims(readPart(payload));
    this.hasSeenBuyerWithStaffSecret ||=
      typeof read !== 'string' && isBuyer(read.actor) && !isStaffOrMerchant(read.actor);
    return read;
  }

  private async verifyByKeySet(
    keySet: KeySet,
    token: string,
    head: Record<string, unknown>,
    nowMs: number,
  ): Promise<Identity> {
    const signed = await keySet.verify(token);
    return signed === null || signed === 'unavailable'
      ? signed
      : this.accept(token, this.wrongType(head) ?? this.readProviderClaims(signed.claims), signed.edition, nowMs);
  }

  private accept(token: string, verified: Verified | string | null, edition: number | null, nowMs: number): Identity {
    if (!verified) return null;
    if (typeof verified === 'string') return this.refuse(token, verified);
    const known = { ...verified, edition, isBuyer: isBuyer(verified.actor), personHash: null };
    this.cache.set(token, known);
    this.seeMail?.(verified.actor, verified.mail);
    return this.identityAt(known, nowMs);
  }

  private wrongType({ typ }: Record<string, unknown>): string | null {
    const isOfType = this.type === undefined || (typeof typ === 'string' && mediaType(typ) === this.type);
    return isOfType ? null : mismatch('header `typ`', typ, 'JWT_TYPE');
  }

  /** Refuses a token with a valid signature. The settings are probably wrong, so the cause is logged once. */
  private refuse(token: string, cause: string): null {
    this.refused.set(token, cause);
    if (this.logged.size < causesMax && !this.logged.has(cause)) {
      this.logged.add(cause);
      this.logger.warn(`a token with a valid signature is refused: ${cause}`);
    }
    return null;
  }
}

const actorAt = ({ actor, notBeforeMs, expiresMs }: Verified, nowMs: number): Actor | null =>
  nowMs < expiresMs + leewayMs && nowMs >= notBeforeMs - leewayMs ? actor : null;

/** `at+jwt` is short for `application/at+jwt`. Case does not matter. */
const mediaType = (type: string): string => type.toLowerCase().replace(/^application\//, '');

/** Issues the development login's tokens. @param expiresMs epoch milliseconds, rounded down to seconds */
export function issueJwt(
  secret: string,
  actor: Actor,
  nowMs: number,
  expiresMs: number,
  rules: TokenRules = {},
): string {
  const { issuer, audience, type = 'JWT' } = rules;
  const claims = {
    sub: actor.accountId,
    roles: actor.roles,
    iss: issuer,
    aud: audience,
    // The middle of the millisecond, because a whole number would stand for any moment of its second.
    iat: (nowMs + 0.5) / 1_000,
    exp: Math.floor(expiresMs / 1_000),
  };
  return signJwt(claims, secret, { typ: type });
}

/** The account that a token claims, unverified. Use it only to exempt admitted accounts from early refusals. */
export function claimedAccount(token: string): string | null {
  const payload = token.length <= tokenCharactersMax ? token.split('.', 2)[1] : undefined;
  const claims = payload === undefined ? undefined : readPart(payload);
  return isRecord(claims) ? accountOfSubject(claims['sub']) : null;
}

/** The token of an `Authorization` header, or null. */
export function bearerToken(header: string | undefined): string | null {
  return header === undefined ? null : (/^bearer +([A-Za-z0-9._~+/=-]+)$/i.exec(header)?.[1] ?? null);
}
