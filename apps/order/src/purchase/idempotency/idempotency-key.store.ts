import { Database, numbers, texts, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

/** A key is valid for one account, one route, and one sale or order. */
export interface KeyScope {
  accountId: string;
  route:
    | 'start-payment'
    | 'cancel-order'
    | 'reissue-codes'
    | 'refund-order'
    | 'redeem-at-till'
    | 'declare-buyer-withdrawal'
    | 'settle-buyer-withdrawal';
  subject: string;
  key: string;
}

export interface StoredResponse {
  /** Fingerprint of the request body. Another body with the same key is refused. */
  fingerprint: string;
  status: number;
  body: unknown;
}

/** The response that is stored for a key. `first`: this call stored it, not an earlier request. */
export interface Binding {
  first: boolean;
  bound: StoredResponse;
}

/** Stores the responses of idempotency keys. Only successes are stored: after a refusal the key can be used again. */
@Injectable()
export class IdempotencyKeyStore {
  constructor(private readonly database: Database) {}

  async find(scope: KeyScope): Promise<StoredResponse | null> {
    return (await this.findAll(this.database, [scope]))[0] ?? null;
  }

  /** Returns the responses in the order of the keys. */
  async findAll(from: Database | Transaction, scopes: readonly KeyScope[]): Promise<(StoredResponse | null)[]> {
    const rows = await from.query<StoredResponse & KeyScope>({
      name: 'idempotency-find',
      text: `SELECT account_id AS "accountId", route, subject, key, fingerprint, status, body FROM idempotency_key
        JOIN unnest($1::text[], $2::text[], $3::text[], $4::text[]) AS w (account_id, route, subject,
          key) USING (account_id, route, subject, key)`,
      values: scopeColumns(scopes),
    });
    const found = new Map(
      rows.map(({ fingerprint, status, body, ...scope }) => [nameOf(scope), { fingerprint, status, body }]),
    );
    return scopes.map((scope) => found.get(nameOf(scope)) ?? null);
  }

  async bind(tx: Transaction, scope: KeyScope, response: StoredResponse): Promise<Binding> {
    return (await this.bindAll(tx, [{ scope, answer: response }]))[0]!;
  }

  /**
   * Stores each response unless its key already has one. Of several responses for one key, the first is stored. Returns the
   * stored answers in the order of `wanted`. Waits for transactions that store answers for the same keys.
   */
  async bindAll(tx: Transaction, wanted: readonly { scope: KeyScope; answer: StoredResponse }[]): Promise<Binding[]> {
    const firsts = new Map<string, { scope: KeyScope; answer: StoredResponse }>();
    for (const one of wanted) if (!firsts.has(nameOf(one.scope))) firsts.set(nameOf(one.scope), one);
    // Sorted, so that two transactions with the same keys wait for each other instead of deadlocking.
    const unique = [...firsts.entries()].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, one]) => one);
    const rows = await tx.query<StoredResponse & KeyScope & { first: boolean }>({
      name: 'idempotency-bind',
      // The update changes nothing, but makes the statement return an existing row. xmax is 0 only for a new row.
      text: `INSERT INTO idempotency_key AS k (account_id, route, subject, key, fingerprint, status, body)
        SELECT w.account_id, w.route, w.subject, w.key, w.fingerprint, w.status, w.body
        FROM unnest($1::text[], $2::text[], $3::text[], $4::text[], $5::text[], $6::int[],
          $7::jsonb[]) AS w (account_id, route, subject, key, fingerprint, status, body)
        ON CONFLICT (account_id, route, subject, key) DO UPDATE SET key = k.key
        RETURNING account_id AS "accountId", route, subject, key, fingerprint, status, body, xmax = 0 AS first`,
      values: [
        ...scopeColumns(unique.map(({ scope }) => scope)),
        texts(unique.map(({ answer }) => answer.fingerprint)),
        numbers(unique.map(({ answer }) => answer.status)),
        texts(unique.map(({ answer }) => JSON.stringify(answer.body))),
      ],
    });
    const bound = new Map(
      rows.map(({ fingerprint, status, body, first, ...scope }) => [
        nameOf(scope),
        { first, bound: { fingerprint, status, body } },
      ]),
    );
    return wanted.map((one) => {
      const binding = bound.get(nameOf(one.scope));
      if (!binding) throw new Error('an upsert returned no row');
      return { ...binding, first: binding.first && firsts.get(nameOf(one.scope)) === one };
    });
  }
}

const nameOf = ({ accountId, route, subject, key }: KeyScope): string =>
  JSON.stringify([accountId, route, subject, key]);
const scopeColumns = (scopes: readonly KeyScope[]): string[] => [
  texts(scopes.map((s) => s.accountId)),
  texts(scopes.map((s) => s.route)),
  texts(scopes.map((s) => s.subject)),
  texts(scopes.map((s) => s.key)),
];
