import type { EventType, WebhookFailureView, WebhookView } from '@floodgate/contracts';
import { Database, isoTime, Job, type SealedText, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { WebhookSecrets, type Sealed } from './webhook.secrets.js';

export interface StoredWebhook extends Omit<WebhookView, 'savedAt' | 'lastAcceptedAt' | 'secret'>, Sealed {
  savedAt: Date;
  lastAcceptedAt: Date | null;
}

type FailureRow = Omit<WebhookFailureView, 'failedAt' | 'nextAttemptAt'> & {
  failedAt: Date;
  nextAttemptAt: Date | null;
};

const webhooksSql = `SELECT w.merchant_no AS "merchantNo", m.merchant_id AS "merchantId", w.name, w.url, w.types, w.key_id AS "keyId", w.sealed, w.saved_by AS "savedBy",
    w.saved_at AS "savedAt", w.position AS after, w.accepted, w.accepted_at AS "lastAcceptedAt", r.refused, r."lastError"
  FROM webhook w JOIN merchant m USING (merchant_no), LATERAL (
    SELECT count(*)::int AS refused, (array_agg(concat_ws(' ', f.status, f.answer) ORDER BY f.failed_at DESC))[1] AS "lastError"
    FROM webhook_failure f WHERE f.merchant_no = w.merchant_no AND f.name = w.name AND f.state = 'WAITING') AS r`;

/** The merchants' webhooks, as people see and change them. */
@Injectable()
export class WebhookStore {
  constructor(
    private readonly database: Database,
    private readonly secrets: WebhookSecrets,
  ) {}

  /** @param merchantId null: those of all merchants that refuse events */
  list(merchantId: string | null): Promise<StoredWebhook[]> {
    return this.database.query<StoredWebhook>(
      `${webhooksSql} WHERE m.merchant_id = $1 OR ($1::text IS NULL AND r.refused > 0) ORDER BY m.merchant_id, w.name LIMIT 100`,
      [merchantId],
    );
  }

  async find(
    merchantId: string,
    name: string,
    from: Database | Transaction = this.database,
  ): Promise<StoredWebhook | null> {
    const [row] = await from.query<StoredWebhook>(`${webhooksSql} WHERE m.merchant_id = $1 AND w.name = $2`, [
      merchantId,
      name,
    ]);
    return row ?? null;
  }

  /** Adds a webhook, which gets the events from now on. Returns its secret, or null if the merchant has too many. */
  async add(tx: Transaction, merchantId: string, wanted: Wanted, most: number): Promise<string | null> {
    await tx.query('INSERT INTO merchant (merchant_id) VALUES ($1) ON CONFLICT DO NOTHING', [merchantId]);
    const [merchant] = await tx.query<{ no: number; last: number; count: number }>(
      `SELECT merchant_no AS no, last_event AS last, (SELECT count(*) FROM webhook w WHERE w.merchant_no = m.merchant_no)::int AS count
       FROM merchant m WHERE merchant_id = $1 FOR UPDATE`,
      [merchantId],
    );
    const { no, last, count } = merchant!;
    if (count >= most) return null;
    const { name, url, types, savedBy } = wanted;
    const { secret, keyId, sealed } = this.secrets.create({ merchantNo: no, name });
    await tx.query(
      'INSERT INTO webhook (merchant_no, name, url, types, key_id, sealed, saved_by, position) VALUES ($1, $2, $3, $4, $5, $6, $7, $8)',
      [no, name, url, types, keyId, sealed, savedBy, last],
    );
    return secret;
  }

  /** Changes a webhook, and tries it again at once. */
  async change(tx: Transaction, { merchantNo }: Sealed, { name, url, types, savedBy }: Wanted): Promise<void> {
    await tx.query(
      `UPDATE webhook SET url = $3, types = $4, saved_by = $5, saved_at = clock_timestamp(), due_at = clock_timestamp() WHERE merchant_no = $1 AND name = $2`,
      [merchantNo, name, url, types, savedBy],
    );
  }

  async remove(tx: Transaction, { merchantNo, name }: Sealed): Promise<void> {
    await tx.query('DELETE FROM webhook WHERE merchant_no = $1 AND name = $2', [merchantNo, name]);
  }

  /** Gives the webhook a new secret. The previous one signs too, until `untilAt`. */
  async changeSecret(tx: Transaction, webhook: Sealed): Promise<{ secret: string; untilAt: string }> {
    const { secret, untilMs, ...sealed } = this.secrets.change(webhook, Date.now());
    await keepSecret(tx, webhook, sealed);
    return { secret, untilAt: isoTime(untilMs) };
  }

  /** Continues after this number, or with the first event since this time. False: there is no such number yet. */
  async sendAgain(
    tx: Transaction,
    { merchantNo, name }: Sealed,
    after: number | null,
    sinceMs: number | null,
  ): Promise<boolean> {
    const moved = await tx.query<{ position: number }>(
      `UPDATE webhook w SET position = n.position, again_at = clock_timestamp(), due_at = clock_timestamp() FROM (
         SELECT coalesce($3::bigint, (SELECT min(number) - 1 FROM event e WHERE e.merchant_no = $1 AND e.at >= to_timestamp($4::float8 / 1000)), last_event) AS position,
           last_event FROM merchant WHERE merchant_no = $1) AS n
       WHERE w.merchant_no = $1 AND w.name = $2 AND n.position <= n.last_event RETURNING w.position`,
      [merchantNo, name, after, sinceMs],
    );
    if (!moved[0]) return false;
    await tx.query(
      `DELETE FROM webhook_failure WHERE merchant_no = $1 AND name = $2 AND state = 'WAITING' AND number > $3`,
      [merchantNo, name, moved[0].position],
    );
    return true;
  }

  async failures({ merchantNo, name }: Sealed): Promise<WebhookFailureView[]> {
    const rows = await this.database.query<FailureRow>(
      `SELECT number, state, attempts, status, answer, failed_at AS "failedAt", CASE WHEN state = 'WAITING' THEN next_attempt_at END AS "nextAttemptAt"
       FROM webhook_failure WHERE merchant_no = $1 AND name = $2 ORDER BY failed_at DESC, number DESC LIMIT 100`,
      [merchantNo, name],
    );
    return rows.map(({ failedAt, nextAttemptAt, ...row }) => ({
      ...row,
      failedAt: isoTime(failedAt.getTime()),
      nextAttemptAt: nextAttemptAt && isoTime(nextAttemptAt.getTime()),
    }));
  }

  /** After a change of the keys, encrypts all secrets with the new one. So the old key is soon not needed any more. */
  @Job({ name: 'seal-webhook-secrets', everyMs: 3_600_000, atStart: true })
  async sealAgain(): Promise<void> {
    const old = await this.database.query<Sealed>(
      'SELECT merchant_no AS "merchantNo", name, key_id AS "keyId", sealed FROM webhook WHERE key_id <> $1',
      [this.secrets.keyId],
    );
    for (const webhook of old) await keepSecret(this.database, webhook, this.secrets.sealAgain(webhook));
  }
}

async function keepSecret(from: Database | Transaction, webhook: Sealed, { keyId, sealed }: SealedText): Promise<void> {
  const values = [webhook.merchantNo, webhook.name, keyId, sealed];
  await from.query('UPDATE webhook SET key_id = $3, sealed = $4 WHERE merchant_no = $1 AND name = $2', values);
}

export interface Wanted {
  name: string;
  url: string;
  types: EventType[] | null;
  savedBy: string;
}

export const viewOf = (row: StoredWebhook, secret?: string): WebhookView => {
  const { merchantNo: _no, keyId: _key, sealed: _sealed, savedAt, lastAcceptedAt, ...view } = row;
  return {
    ...view,
    savedAt: isoTime(savedAt.getTime()),
    lastAcceptedAt: lastAcceptedAt && isoTime(lastAcceptedAt.getTime()),
    ...(secret === undefined ? {} : { secret }),
  };
};
