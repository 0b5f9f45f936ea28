import { Injectable } from '@nestjs/common';
import { SandboxDatabase } from './sandbox-database.js';

/** A webhook that is not completely delivered yet. `owed` is the number of deliveries that the shop still has to answer with 200. */
export interface Webhook {
  id: string;
  callbackUrl: string;
  body: string;
  owed: number;
  failures: number;
  /** 1 if all deliveries of the webhook are sent at the same time. */
  concurrent: 0 | 1;
  /** False webhooks to send before the first delivery, comma-separated. */
  falseNotices: string;
}

export interface NewWebhook extends Omit<Webhook, 'failures'> {
  paymentId: string;
  nextAtMs: number;
}

/** Stores the webhooks that are not completely delivered yet. Methods that write must be called inside `SandboxDatabase.write`. */
@Injectable()
export class WebhookStore {
  constructor(private readonly database: SandboxDatabase) {}

  /** Adds a webhook to deliver. */
  owe({ id, paymentId, callbackUrl, body, owed, nextAtMs, concurrent, falseNotices }: NewWebhook): void {
    const sql = `INSERT INTO notice (id, payment_id, callback_url, body, owed, next_at_ms, concurrent, lies)
      VALUES (?, ?, ?, ?, ?, ?, ?, ?)`;
    this.database.run(sql, id, paymentId, callbackUrl, body, owed, nextAtMs, concurrent, falseNotices);
  }

  /** The ids of a payment's undelivered webhooks. */
  idsOf(paymentId: string): string[] {
    return this.database
      .all<{ id: string }>('SELECT id FROM notice WHERE payment_id = ?', paymentId)
      .map(({ id }) => id);
  }

  due(nowMs: number, limit: number): Webhook[] {
    const sql = `SELECT id, callback_url AS callbackUrl, body, owed, failures, concurrent, lies AS falseNotices
      FROM notice WHERE next_at_ms <= ? ORDER BY next_at_ms LIMIT ?`;
    return this.database.all<Webhook>(sql, nowMs, limit);
  }

  /** When the next webhook becomes due after this time, or null if there is none. */
  nextAfterMs(nowMs: number): number | null {
    const sql = 'SELECT min(next_at_ms) AS atMs FROM notice WHERE next_at_ms > ?';
    return this.database.all<{ atMs: number | null }>(sql, nowMs)[0]?.atMs ?? null;
  }

  /** Records deliveries that the shop answered with 200. Other webhooks of the same payment that waited for this webhook become due. */
  delivered(id: string, count: number, nowMs: number): void {
    const release = `UPDATE notice SET next_at_ms = min(next_at_ms, ?)
      WHERE payment_id = (SELECT payment_id FROM notice WHERE id = ?)`;
    this.database.run(release, nowMs, id);
    const take = `UPDATE notice SET owed = owed - ?, failures = 0, lies = '', next_at_ms = ? WHERE id = ? AND owed > ?`;
    if (this.database.run(take, count, nowMs, id, count) === 0)
      this.database.run('DELETE FROM notice WHERE id = ?', id);
  }

  failed(id: string, nextAtMs: number): void {
    this.database.run(
      `UPDATE notice SET failures = failures + 1, lies = '', next_at_ms = ? WHERE id = ?`,
      nextAtMs,
      id,
    );
  }
}
