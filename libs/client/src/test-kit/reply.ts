import type { ProblemCode } from '../http/refusal.js';

/** The codes that a buyer's page can get, with their HTTP status. */
export const statuses = {
  INVALID_REQUEST: 400,
  UNAUTHENTICATED: 401,
  BUYER_BLOCKED: 403,
  NOT_ELIGIBLE: 403,
  NOT_FOUND: 404,
  SALE_NOT_FOUND: 404,
  ITEM_NOT_FOUND: 404,
  METHOD_NOT_ALLOWED: 405,
  SOLD_OUT: 409,
  LIMIT_REACHED: 409,
  SALE_PAUSED: 409,
  SALE_ENDED: 409,
  INVALID_TRANSITION: 409,
  PRICE_CHANGED: 412,
  IDEMPOTENCY_KEY_REUSED: 422,
  SALE_NOT_OPEN: 425,
  RATE_LIMITED: 429,
  INTERNAL: 500,
  OVERLOADED: 503,
  UNAVAILABLE: 503,
} as const satisfies Partial<Record<ProblemCode, number>>;

export type ScriptedCode = keyof typeof statuses;

export interface Reply {
  status: number;
  text: string;
  headers: Record<string, string>;
}

const requestId = 'scripted';

const reply = (status: number, type: string, text: string): Reply => ({
  status,
  text,
  headers: { 'content-type': type, 'x-request-id': requestId },
});

export const json = (body: object, status = 200): Reply => reply(status, 'application/json', JSON.stringify(body));

/** An event stream that ends after one event. The client then opens another. */
export const event = (body: object): Reply => reply(200, 'text/event-stream', `data: ${JSON.stringify(body)}\n\n`);

export function refuse(code: ScriptedCode, members: object = {}): Reply {
  const status = statuses[code];
  const isTemporary = status === 425 || status === 429 || status === 503;
  const problem = { type: `urn:floodgate:problem:${code}`, title: code, detail: code, status, code, requestId };
  const body = { ...problem, ...(isTemporary && { retryAfterMs: 1_000 }), ...members };
  const refusal = reply(status, 'application/problem+json', JSON.stringify(body));
  if (isTemporary) refusal.headers['retry-after'] = '1';
  return refusal;
}

export const invalid = (path: string, message: string): Reply =>
  refuse('INVALID_REQUEST', { detail: `${path} ${message}`, errors: [{ path, message }] });

export const refuseMissing = (paths: string[]): Reply =>
  refuse('INVALID_REQUEST', {
    detail: `${paths[0]} is required`,
    errors: paths.map((path) => ({ path, message: 'is required', reason: 'required' })),
  });

export function responseOf({ status, text, headers }: Reply): Response {
  if (typeof Response !== 'undefined') return new Response(text, { status, headers });
  // Jest's jsdom environment has no `Response`.
  return {
    status,
    ok: status < 300,
    headers: { get: (name: string) => headers[name.toLowerCase()] ?? null },
    text: async () => text,
    json: async (): Promise<unknown> => JSON.parse(text),
  } as Response;
}
