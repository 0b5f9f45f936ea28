import { randomUUID } from 'node:crypto';
import { Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import type { RequestOf } from '@floodgate/contracts';
import { Shutdown } from '@floodgate/platform';
import type { FastifyReply, FastifyRequest, RouteOptions } from 'fastify';
import { withoutSecrets } from '../identity/api-keys/api-key-secret.js';
import { Services, isRefusal } from '../services.js';
import { Shops } from '../identity/shops.js';

type Report = RequestOf<'report-refusals'>;
type Forbidden = Report['forbidden'][number];
type Abuse = Report['abuses'][number];

const reportMs = 1_000;
/**
 * The first attempt is reported at once. Further ones are counted and reported together, so that repeated attempts
 * cannot fill the audit log.
 */
const coalesceMs = 60_000;
const forbiddenPerReport = 100;
const abusesPerReport = 500;
/** Further accounts are counted under one common name, so that memory stays bounded. */
const forbiddenMax = 1_000;
const abusesMax = 20_000;
const severalAccounts = 'several';

/** Collects refusals that belong in the audit log, and sends them to promotion at most once a second. */
@Injectable()
export class RefusalReport implements OnApplicationBootstrap {
  private readonly forbidden = new Map<string, { attempts: Forbidden | null; reportedMs: number }>();
  private readonly abuses = new Map<string, Abuse>();
  private pending: Report | null = null;

  constructor(
    private readonly services: Services,
    private readonly shutdown: Shutdown,
    private readonly shops: Shops,
  ) {}

  onApplicationBootstrap(): void {
    const timer = setInterval(() => void this.send(), reportMs).unref();
    this.shutdown.onDrain('refusal report', async () => {
      clearInterval(timer);
      await this.send(-Infinity);
    });
  }

  /** Records each call to an admin route that the caller had no right to make. */
  apply(route: RouteOptions): void {
    const operation = route.config?.route?.operation;
    if (!operation?.path.startsWith('/v1/admin/')) return;
    route.onResponse = (request: FastifyRequest, _reply: FastifyReply, done: () => void): void => {
      if (request.refusal?.code === 'FORBIDDEN')
        this.noteForbidden(request.actor.accountId, operation.id, request.url.split('?', 1)[0] ?? '', Date.now());
      done();
    };
  }

  /** @param nowMs epoch milliseconds */
  noteForbidden(accountId: string, operation: string, path: string, nowMs: number): void {
    const own = `${accountId} ${operation}`;
    const isOwn = this.forbidden.has(own) || this.forbidden.size < forbiddenMax;
    const key = isOwn ? own : `${severalAccounts} ${operation}`;
    const known = this.forbidden.get(key) ?? { attempts: null, reportedMs: -Infinity };
    known.attempts ??= {
      accountId: isOwn ? accountId : severalAccounts,
      operation,
      // Long enough for an account in which each character is encoded: if the path ended inside the account, that part
      // could not be concealed.
      path: withoutSecrets(path).slice(0, 1_000),
      count: 0,
      firstMs: nowMs,
      lastMs: nowMs,
    };
    known.attempts.count++;
    known.attempts.lastMs = nowMs;
    this.forbidden.set(key, known);
  }

  /** Records an attempt that no honest client makes, such as one with a forged entry token. */
  noteAbuse(saleId: string, accountId: string): void {
    const key = `${accountId} ${saleId}`;
    const known = this.abuses.get(key);
    // A shop can sign any account ID, so what happens in its sales must not block anyone elsewhere.
    const merchantId = this.shops.shopMerchantOf(saleId);
    if (known) known.count++;
    else if (this.abuses.size < abusesMax) this.abuses.set(key, { accountId, saleId, merchantId, count: 1 });
  }

  /**
   * Sends the collected refusals. A report without a response is sent again with the same id, so that it counts once.
   * @param quietMs see {@link coalesceMs}
   */
  async send(quietMs = coalesceMs): Promise<void> {
    const report = this.pending ?? this.nextReport(quietMs);
    if (!report) return;
    this.pending = report;
    const response = await this.services.request('report-refusals', report);
    if (!isRefusal(response) && this.pending === report) this.pending = null;
  }

  private nextReport(quietMs: number): Report | null {
    const nowMs = performance.now();
    const forbidden: Forbidden[] = [];
    for (const [key, known] of this.forbidden) {
      const isDue = nowMs - known.reportedMs >= quietMs;
      if (isDue && !known.attempts) this.forbidden.delete(key);
      if (!isDue || !known.attempts || forbidden.length === forbiddenPerReport) continue;
      forbidden.push(known.attempts);
      this.forbidden.set(key, { attempts: null, reportedMs: nowMs });
    }
    const abuses = [...this.abuses.entries()].slice(0, abusesPerReport);
    for (const [key] of abuses) this.abuses.delete(key);
    return forbidden.length + abuses.length === 0
      ? null
      : { reportId: randomUUID(), forbidden, abuses: abuses.map(([, abuse]) => abuse) };
  }
}
