import type { Refusal, Result } from './refusal.js';

/** Reads a response. It may not come from the gateway: proxies and hotel networks send HTML pages, even with status 200. */
export function answerOf<T>(response: Response, text: string): Result<T> {
  const { status, headers } = response;
  if (status === 204) return { ok: true, value: null as T };
  const body = parsed(text);
  if (response.ok && body) return { ok: true, value: body as T };
  if (typeof body?.['code'] === 'string' && typeof body['type'] === 'string') {
    const { type: _type, title: _title, ...members } = body;
    return { ...members, ok: false, status } as Refusal;
  }
  const retryAfterMs = waitIn(headers.get('retry-after'));
  return {
    ok: false,
    code: 'UNEXPECTED_ANSWER',
    detail: `The answer with status ${status} is not the gateway's.`,
    status,
    ...(retryAfterMs === null ? {} : { retryAfterMs }),
  };
}

/** Ends a request that has taken too long. */
export class Timeout extends Error {}

export function noAnswer(error: unknown): Refusal {
  const detail = `There was no answer: ${error instanceof Error ? error.message : String(error)}`;
  // Outside browsers, `onLine` is undefined.
  const isOffline = typeof navigator !== 'undefined' && Object.is(navigator.onLine, false);
  const silence = isOffline ? 'offline' : error instanceof Timeout ? 'slow' : 'unreachable';
  return { ok: false, code: 'NO_ANSWER', detail, status: 0, silence };
}

function parsed(text: string): Record<string, unknown> | null {
  try {
    const body: unknown = JSON.parse(text);
    return typeof body === 'object' ? (body as Record<string, unknown> | null) : null;
  } catch {
    return null;
  }
}

/** `Retry-After` has seconds or a date. */
function waitIn(header: string | null): number | null {
  if (!header) return null;
  const ms = /^\d+$/.test(header) ? Number(header) * 1_000 : Date.parse(header) - Date.now();
  return ms >= 0 ? ms : null;
}
