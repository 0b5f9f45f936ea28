import { randomUUID } from 'node:crypto';
import { operationOf } from '../../../apps/gateway/src/openapi/openapi-document.js';
import type { MailServer } from '../../../apps/notification/src/support/mail-server.js';
import { signatureOf } from '../../../tools/scenario/src/partner/partner-client.js';
import { signToken } from '../../support/api.js';
import type { StripeAccount } from '../../support/payments/stripe-account.js';
import type { Platform } from '../../support/platform.js';
import { awaited, demand, NotYet, until } from './waiting.js';

/** The platform of all walks. */
export interface Stage {
  readonly platform: Platform;
  readonly stripe: StripeAccount;
  readonly mailServer: MailServer;
  /** How long the platform may take to answer, or to finish its work in the background. */
  readonly patienceMs: number;
  /** Ends the walk at its next request. */
  readonly stop?: AbortSignal;
}

export type Actor = { account: string; role: string } | { apiKey: string } | { partnerSecret: string } | null;

export interface Request {
  /** The values for the path's parameters, in their sequence. */
  at?: readonly string[];
  query?: Record<string, string>;
  /** A string is sent as CSV. */
  body?: unknown;
  /** The act sends it to be refused, so 400, 403, 405 and 422 are no violations. */
  isInvalid?: boolean;
  /** The idempotency key. By default, each call has a new one. */
  key?: string;
}

export interface CallResponse {
  status: number;
  body: any;
  isAccepted: boolean;
  /** The request was sent more than once, so an earlier one may have had the effect. */
  isRepeated: boolean;
  /** How many of the requests were accepted. */
  acceptances: number;
}

export type Repetition = 'once' | 'twice' | 'twice at once';

/** Sends operations of the OpenAPI document as a careful client does: again with the same key, until the response is final. */
export class Caller {
  /** @param changes the operations other than GET that it may send; null: all */
  constructor(
    private readonly stage: Pick<Stage, 'platform' | 'patienceMs' | 'stop'>,
    private readonly repetition: Repetition = 'once',
    private readonly changes: readonly string[] | null = null,
  ) {}

  /** A caller that continues after its walk was ended, to restore what all walks share. */
  uninterrupted(): Caller {
    const { platform, patienceMs } = this.stage;
    return new Caller({ platform, patienceMs }, this.repetition, this.changes);
  }

  /** Returns a success, or a refusal with 404, 409, 412 or 425. Any other final status is a violation. */
  async send(actor: Actor, operation: string, request: Request = {}): Promise<CallResponse> {
    const isReading = operationOf(operation).method === 'GET';
    if (!isReading && this.changes?.includes(operation) === false)
      throw new Error(`the act sends ${operation}, but its row does not name it`);
    const key = request.key ?? randomUUID();
    const one = (): Promise<CallResponse> => this.persist(actor, operation, request, key);
    if (isReading || this.repetition === 'once') return one();
    const both = this.repetition === 'twice' ? [await one(), await one()] : await Promise.all([one(), one()]);
    const accepted = both.filter(({ isAccepted }) => isAccepted);
    return { ...(accepted[0] ?? both[0]!), isRepeated: true, acceptances: accepted.length };
  }

  /** Returns the body of a request that must succeed. A repeated one may be refused, because it has had its effect. */
  async must(actor: Actor, operation: string, request: Request = {}): Promise<any> {
    const { status, body, isAccepted, isRepeated } = await this.send(actor, operation, request);
    demand(isAccepted || isRepeated, `${operation} is accepted`, `${status} ${JSON.stringify(body)}`);
    return body;
  }

  /** Repeats a request until it is accepted, because a cache may refuse it for a moment after a change. Returns the body. */
  accepted(actor: Actor, operation: string, request: Request): Promise<any> {
    return this.read(actor, operation, { ...request, key: randomUUID(), isInvalid: true });
  }

  /** Waits for something that may not exist yet, and returns it. */
  read(actor: Actor, operation: string, request: Request = {}): Promise<any> {
    return this.until(async () => {
      const { status, body, isAccepted } = await this.send(actor, operation, request);
      awaited(isAccepted, `${operation} answers`, `${status} ${JSON.stringify(body)}`);
      return body;
    });
  }

  /** @param times the patience, for work that is slow on purpose */
  until<T>(look: () => Promise<T>, times = 1): Promise<T> {
    return until(this.stage.patienceMs * times, () => {
      this.stage.stop?.throwIfAborted();
      return look();
    });
  }

  private persist(actor: Actor, operation: string, request: Request, key: string): Promise<CallResponse> {
    let attempts = 0;
    return this.until(async () => {
      attempts++;
      const { status, body } = await this.attempt(actor, operation, request, key);
      const rule = `${operation} gets an answer`;
      const detail = `${status} ${JSON.stringify(body)}`;
      awaited(![429, 503].includes(status), rule, detail);
      // An act that pauses a sale resumes it at once, but gateways learn of that a moment later.
      awaited(body.code !== 'SALE_PAUSED', rule, detail);
      const isAccepted = status < 300;
      demand(
        isAccepted ||
          [404, 409, 412, 425].includes(status) ||
          ([400, 403, 405, 422].includes(status) && request.isInvalid === true),
        rule,
        detail,
      );
      return { status, body, isAccepted, isRepeated: attempts > 1, acceptances: Number(isAccepted) };
    });
  }

  private async attempt(actor: Actor, operation: string, { at = [], query, body }: Request, key: string) {
    const { gatewayUrl, jwtSecret } = this.stage.platform.run;
    const { method, path: pattern, parameters } = operationOf(operation);
    const values = [...at];
    const search = query ? `?${new URLSearchParams(query).toString()}` : '';
    const path = pattern.replaceAll(/\{\w+\}/g, () => encodeURIComponent(values.shift()!)) + search;
    const text = typeof body === 'string' || body === undefined ? body : JSON.stringify(body);
    const headers: Record<string, string> = {};
    if (text !== undefined) headers['content-type'] = typeof body === 'string' ? 'text/csv' : 'application/json';
    if (parameters.some(({ name }) => name.toLowerCase() === 'idempotency-key')) headers['idempotency-key'] = key;
    if (actor && 'role' in actor)
      headers['authorization'] = `Bearer ${signToken(jwtSecret, actor.account, [actor.role])}`;
    else if (actor && 'apiKey' in actor) headers['authorization'] = `Bearer ${actor.apiKey}`;
    else if (actor)
      headers['x-signature'] = signatureOf(actor.partnerSecret, { method: method as 'PUT', path, body: text! });
    return exchange(gatewayUrl + path, { method, headers, body: text ?? null });
  }
}

/** One request. Throws {@link NotYet} if the connection fails. */
export async function exchange(
  url: string,
  init: RequestInit,
): Promise<{ status: number; body: any; headers: Headers }> {
  const { response, text } = await fetch(url, init)
    .then(async (response) => ({ response, text: await response.text() }))
    .catch((error: Error) => {
      throw new NotYet('the servers answer', `${new URL(url).pathname}: ${error.message}`);
    });
  const { status, headers } = response;
  return { status, headers, body: /json/.test(headers.get('content-type') ?? '') ? JSON.parse(text) : text };
}
