import type { OutboundResponse } from '@floodgate/platform';
import type { Sent, TeamMessage } from '../channels/team-channel.js';

const jsonHeaders = { 'content-type': 'application/json; charset=utf-8' };

export const jsonRequest = (url: string, body: object) => ({ url, headers: jsonHeaders, body: JSON.stringify(body) });

/** Title, lines and link, one per line. */
export const plainText = ({ title, lines, link }: TeamMessage): string =>
  [title, ...lines, ...(link === null ? [] : [link])].join('\n');

/** The body as a JSON object. If the body is something else, the result is an empty object, which contains no success code. */
export function jsonOf({ body }: OutboundResponse): Record<string, unknown> {
  try {
    const value: unknown = JSON.parse(body.toString('utf8'));
    return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};
  } catch {
    return {}; // for example an error page of a proxy: the HTTP status is enough
  }
}

/**
 * Reads the response of a robot that returns a result code in the body.
 * @param wait for each code that means "too many messages", the milliseconds to wait
 */
export function readCode(response: OutboundResponse, code: unknown, text: unknown, wait: Record<number, number>): Sent {
  if (response.status === 200 && code === 0) return { ok: true };
  const error = `HTTP ${response.status}, code ${typeof code === 'number' ? code : 'none'}: ${typeof text === 'string' ? text.slice(0, 200) : ''}`;
  const waitMs = (typeof code === 'number' ? wait[code] : undefined) ?? requestedWait(response);
  return waitMs === undefined ? { ok: false, error } : { ok: false, error, waitMs };
}

/** Reads the response of a receiver that reports the result as HTTP status. */
export function readStatus(response: OutboundResponse): Sent {
  if (response.status >= 200 && response.status < 300) return { ok: true };
  const error = `HTTP ${response.status}: ${response.body.toString('utf8').slice(0, 200)}`;
  const waitMs = requestedWait(response);
  return waitMs === undefined ? { ok: false, error } : { ok: false, error, waitMs };
}

/** The time in the header `Retry-After`, in milliseconds, one hour at most. */
function requestedWait({ headers }: OutboundResponse): number | undefined {
  const text = headers['retry-after'];
  return typeof text === 'string' && /^\d{1,6}$/.test(text) ? Math.min(Number(text), 3_600) * 1_000 : undefined;
}
