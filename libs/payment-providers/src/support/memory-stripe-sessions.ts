import type { OurIds } from '../stripe/stripe-events.js';
import type { NewSession, SessionRecord, StripeSessions } from '../stripe/stripe-sessions.js';

type Row = SessionRecord & { orderId: string; begunAtMs: number; isClosed: boolean };

/** Stands in for the order service's table, so that the adapter can be tested on its own. */
export class MemoryStripeSessions implements StripeSessions {
  private readonly rows = new Map<string, Row>();

  async findAll(paymentIds: readonly string[]): Promise<Map<string, SessionRecord>> {
    return structuredClone(new Map([...this.rows].filter(([paymentId]) => paymentIds.includes(paymentId))));
  }

  async find(paymentId: string): Promise<SessionRecord | null> {
    return (await this.findAll([paymentId])).get(paymentId) ?? null;
  }

  async begin(sessions: readonly NewSession[]): Promise<void> {
    const nowMs = Date.now();
    const initial = { sessionId: null, asks: 0, askedAtMs: nowMs, failures: 0, begunAtMs: nowMs, isClosed: false };
    for (const session of sessions)
      if (!this.rows.has(session.paymentId)) this.rows.set(session.paymentId, { ...session, ...initial });
  }

  async request(paymentId: string): Promise<boolean> {
    const row = this.rows.get(paymentId)!;
    if (!row.isClosed) Object.assign(row, { asks: row.asks + 1, askedAtMs: Date.now() });
    return !row.isClosed;
  }

  async undoRequest(paymentId: string): Promise<void> {
    const row = this.rows.get(paymentId)!;
    if (!row.isClosed) row.asks--;
  }

  async fail(paymentId: string): Promise<void> {
    this.rows.get(paymentId)!.failures++;
  }

  async note(paymentId: string, sessionId: string): Promise<void> {
    this.rows.get(paymentId)!.sessionId = sessionId;
  }

  async close({ paymentId, orderId }: OurIds): Promise<SessionRecord> {
    await this.begin([{ paymentId, orderId, turnAtMs: null }]);
    return { ...Object.assign(this.rows.get(paymentId)!, { isClosed: true }) };
  }

  async span(orderPrefix: string): Promise<{ fromMs: number; untilMs: number } | null> {
    const rows = [...this.rows.values()].filter(({ orderId }) => orderId.startsWith(orderPrefix));
    return rows.length === 0 ? null : { fromMs: rows[0]!.begunAtMs, untilMs: rows.at(-1)!.begunAtMs };
  }
}
