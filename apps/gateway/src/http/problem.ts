import { problems, type ProblemCode, type Refusal } from '@floodgate/contracts';
import type { FastifyReply } from 'fastify';
import { countRefusal } from '../metrics.js';

declare module 'fastify' {
  interface FastifyRequest {
    /** What the request was refused with, for the hooks that run after its response. */
    refusal: Refusal | null;
  }
}

/** How long a client should wait, before jitter: long enough to drain a queue, short enough not to miss a sale. */
const retryAfterMs: Partial<Record<ProblemCode, number>> = {
  RATE_LIMITED: 1_000,
  OVERLOADED: 500,
  UNAVAILABLE: 1_000,
  OUTCOME_UNKNOWN: 500,
};

/**
 * Answers with the problem document of a refusal (RFC 9457). 429 and 503 have `Retry-After` and `retryAfterMs`, with
 * jitter, so that clients refused together do not retry together.
 * @param status a more exact HTTP status than the one of the refusal's code
 */
export function sendProblem(
  reply: FastifyReply,
  refusal: Refusal,
  status: number = problems[refusal.code].status,
): void {
  countRefusal(refusal);
  reply.request.refusal = refusal;
  const body = { ...problemBody(refusal, reply.request.id), status };
  for (const [name, value] of Object.entries(problemHeaders(body))) reply.header(name, value);
  // Uses a serializer: Fastify would add a charset to a string, which this media type does not have, and would send a
  // buffer in a second packet.
  reply.code(status).header('content-type', 'application/problem+json').serializer(JSON.stringify).send(body);
}

/** The headers that HTTP expects with a problem document. */
export function problemHeaders({ retryAfterMs: wait, reason }: Record<string, unknown>): Record<string, string> {
  if (typeof wait === 'number') return { 'retry-after': String(Math.ceil(wait / 1_000)) };
  return reason === 'sale-is-first-come' ? { allow: 'GET, HEAD, DELETE' } : {};
}

/** The problem document of a refusal. `extra` cannot replace common members. INVALID_REQUEST always has `errors`. */
export function problemBody(refusal: Refusal, requestId: string): Record<string, unknown> {
  const { status, title } = problems[refusal.code];
  const { reason, params } = refusal;
  return {
    reason,
    params,
    ...(refusal.code === 'INVALID_REQUEST' ? { errors: [{ path: '', message: refusal.detail, reason, params }] } : {}),
    ...refusal.extra,
    ...waitMembers(refusal),
    type: `urn:floodgate:problem:${refusal.code}`,
    title,
    status,
    detail: refusal.detail,
    code: refusal.code,
    requestId,
  };
}

export function waitMembers(refusal: Refusal): { retryAfterMs?: number } {
  const baseMs = retryAfterMs[refusal.code];
  if (baseMs === undefined || typeof refusal.extra?.['retryAfterMs'] === 'number') return {};
  return { retryAfterMs: Math.round(baseMs * (1 + Math.random())) };
}
