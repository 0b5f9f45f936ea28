import { Logger } from '@nestjs/common';
import { errorText } from '@floodgate/platform';
import { compactVerify, createLocalJWKSet, errors, type CompactVerifyResult, type JSONWebKeySet } from 'jose';
import { isRecord } from './jwt-claims.js';

/** Never HS256: an attacker could sign with the public key as its secret. */
const algorithms: readonly unknown[] = ['RS256', 'ES256', 'EdDSA'];
/**
 * Time between two fetches of the keys. Providers publish a key before they sign with it, so the gateway usually knows
 * it in time. A withdrawn key is trusted no longer than this.
 */
const refreshMs = 60_000;
/** Time until the next attempt after a failed fetch. A gateway that has no keys yet serves nobody. */
const retryMs = 2_000;
/** Clients can invent key ids, so the provider is not asked more often than this. */
const betweenFetchesMs = 1_000;
/** Tokens that may wait for the next fetch. The limit bounds memory if clients invent key ids. */
const waitingMax = 256;

/** Whether a published key can verify tokens with one of these algorithms. */
export function isUsableKey(key: unknown): boolean {
  if (!isRecord(key) || key['use'] === 'enc') return false;
  if (key['alg'] !== undefined) return algorithms.includes(key['alg']);
  return key['kty'] === 'RSA' || key['crv'] === 'P-256' || key['crv'] === 'Ed25519';
}

export interface Signed {
  claims: unknown;
  /** The edition of the key set that verified the token. */
  edition: number;
}

/**
 * The public keys of the identity provider. A token with an unknown key id causes one fetch for all tokens that wait.
 * While the provider is unavailable, the last known keys stay valid; tokens with other keys are `unavailable`, not
 * invalid.
 */
export class KeySet {
  private readonly logger = new Logger('KeySet');
  private keys: ReturnType<typeof createLocalJWKSet> | null = null;
  private text = '';
  private fetching: Promise<boolean> | null = null;
  private fetchedMs = -Infinity;
  private waiting = 0;
  private timer: NodeJS.Timeout | null = null;
  private failed = false;
  private stopped = false;
  /** Increases whenever the keys change. */
  edition = 0;

  /** @param fetchText fetches the provider's document, or rejects */
  constructor(private readonly fetchText: () => Promise<string>) {}

  get isLoaded(): boolean {
    return this.keys !== null;
  }

  isFor(algorithm: unknown): boolean {
    return algorithms.includes(algorithm);
  }

  /** Fetches the keys at once, and then every minute. */
  start(): void {
    void this.follow();
  }

  stop(): void {
    this.stopped = true;
    if (this.timer) clearTimeout(this.timer);
  }

  /** @returns the token's claims, or null if no key has signed it */
  async verify(token: string): Promise<Signed | null | 'unavailable'> {
    const first = await this.tryKeys(token);
    if (first !== 'unknown-key') return first;
    if (this.waiting >= waitingMax) return 'unavailable';
    this.waiting++;
    try {
      if (!(await this.fetchSoon())) return 'unavailable';
    } finally {
      this.waiting--;
    }
    const second = await this.tryKeys(token);
    return second === 'unknown-key' ? null : second;
  }

  private async follow(): Promise<void> {
    const isCurrent = await this.fetchSoon();
    if (!this.stopped) this.timer = setTimeout(() => void this.follow(), isCurrent ? refreshMs : retryMs).unref();
  }

  private async tryKeys(token: string): Promise<Signed | null | 'unknown-key'> {
    const { keys, edition } = this;
    if (!keys) return 'unknown-key';
    try {
      return { claims: claimsOf(await compactVerify(token, keys, { algorithms: algorithms as string[] })), edition };
    } catch (error) {
      if (error instanceof errors.JWKSNoMatchingKey) return 'unknown-key';
      // A token may lack a key id; jose then returns all keys that could match.
      if (error instanceof errors.JWKSMultipleMatchingKeys) return this.tryEach(error, token, edition);
      return null;
    }
  }

  private async tryEach(
    candidates: errors.JWKSMultipleMatchingKeys,
    token: string,
    edition: number,
  ): Promise<Signed | null> {
    for await (const key of candidates) {
      const verified = await compactVerify(token, key, { algorithms: algorithms as string[] }).catch(() => null); // Signed by another key.
      if (verified) return { claims: claimsOf(verified), edition };
    }
    return null;
  }

  /** Fetches the keys. Calls during a fetch wait for the same one. @returns whether the keys are up to date */
  private fetchSoon(): Promise<boolean> {
    this.fetching ??= this.fetchKeys().finally(() => {
      this.fetching = null;
    });
    return this.fetching;
  }

  private async fetchKeys(): Promise<boolean> {
    const waitMs = this.fetchedMs + betweenFetchesMs - performance.now();
    if (waitMs > 0)
      await new Promise((resolve) => {
        setTimeout(resolve, waitMs);
      });
    this.fetchedMs = performance.now();
    try {
      this.take(await this.fetchText());
      if (this.failed) this.logger.log('the keys can be fetched again');
      this.failed = false;
      return true;
    } catch (error) {
      // Logged once per outage. The last known keys stay valid.
      if (!this.failed) this.logger.warn(`the keys cannot be fetched: ${errorText(error)}`);
      this.failed = true;
      return false;
    }
  }

  private take(text: string): void {
    if (text === this.text) return;
    const document: unknown = JSON.parse(text);
    if (!isRecord(document) || !Array.isArray(document['keys'])) throw new Error('this is no key set');
    // A symmetric key in a public document is ignored: anyone could sign with it.
    const keys = document['keys'].filter((key) => isRecord(key) && key['kty'] !== 'oct') as JSONWebKeySet['keys'];
    this.keys = createLocalJWKSet({ keys });
    this.text = text;
    this.edition++;
  }
}

function claimsOf({ payload }: CompactVerifyResult): unknown {
  try {
    return JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(payload)) as unknown;
  } catch {
    return undefined; // Signed, but not JSON: the claims reader refuses it.
  }
}
