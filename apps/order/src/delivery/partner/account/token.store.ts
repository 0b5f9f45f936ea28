import { createHash } from 'node:crypto';
import { Database, errorText } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { PartnerApi, Token, Tokens } from '../dialect/dialect.js';
import { PartnerSecrets } from './partner-secrets.js';

/** The least time between two fetches for one app. It is longer than a fetch can take, so it is also the lease of the fetch. */
const pauseSeconds = 10;

interface Row {
  keyId: string | null;
  sealed: Buffer | null;
  isValid: boolean | null;
  lastError: string | null;
}

/** Keeps one encrypted token for each app at a partner. All instances use it, because a new token ends the one before. */
@Injectable()
export class TokenStore implements Tokens {
  /** Callers that come together share one look-up. */
  private readonly underWay = new Map<string, Promise<string>>();

  constructor(
    private readonly database: Database,
    private readonly secrets: PartnerSecrets,
  ) {}

  get(api: PartnerApi, fetchToken: () => Promise<Token>, refused?: string): Promise<string> {
    const app = appOf(api);
    const key = `${app} ${refused}`;
    const token =
      this.underWay.get(key) ?? this.findOrFetch(app, fetchToken, refused).finally(() => this.underWay.delete(key));
    this.underWay.set(key, token);
    return token;
  }

  private async findOrFetch(app: string, fetchToken: () => Promise<Token>, refused?: string): Promise<string> {
    const [row] = await this.database.query<Row>(
      `SELECT key_id AS "keyId", sealed, expires_at > clock_timestamp() AS "isValid", last_error AS "lastError"
       FROM partner_token WHERE app = $1`,
      [app],
    );
    const stored = row?.isValid ? this.secrets.openToken(app, { keyId: row.keyId!, sealed: row.sealed! }) : null;
    if (stored !== null && stored !== refused) return stored;
    if (!(await this.lease(app))) throw new Error(row?.lastError ?? "waiting for a new token for the partner's API");
    try {
      const token = await fetchToken();
      await this.save(app, token);
      return token.text;
    } catch (error) {
      await this.database.query('UPDATE partner_token SET last_error = $2 WHERE app = $1', [app, errorText(error)]);
      throw error;
    }
  }

  /** False: an instance is fetching a token, or has just done so. */
  private async lease(app: string): Promise<boolean> {
    const rows = await this.database.query(
      `INSERT INTO partner_token AS t (app) VALUES ($1) ON CONFLICT (app) DO UPDATE SET asked_at = clock_timestamp()
       WHERE t.asked_at < clock_timestamp() - make_interval(secs => $2) RETURNING 1`,
      [app, pauseSeconds],
    );
    return rows.length > 0;
  }

  /** Also deletes the old tokens of apps that are not used any more. */
  private async save(app: string, { text, validSeconds }: Token): Promise<void> {
    const { keyId, sealed } = this.secrets.sealToken(app, text);
    await this.database.query(
      `WITH unused AS (DELETE FROM partner_token WHERE app <> $1 AND asked_at < clock_timestamp() - interval '1 day')
       UPDATE partner_token SET key_id = $2, sealed = $3, expires_at = asked_at + make_interval(secs => $4),
         last_error = NULL WHERE app = $1`,
      [app, keyId, sealed, validSeconds],
    );
  }
}

/** Partners with the same app share its token. The hash covers the secret, so the client key alone gives no access to the token. */
const appOf = ({ url, clientKey, secrets }: PartnerApi): string =>
  createHash('sha256')
    .update(JSON.stringify([new URL(url).origin, clientKey, secrets[0]]))
    .digest('base64url');
