import { createHmac, timingSafeEqual } from 'node:crypto';

/** Limits how long a recorded callback can be replayed. */
export const signatureAgeMaxSeconds = 300;

/**
 * Is `header` (`t=<unix seconds>,v1=<hex HMAC-SHA256 of "<t>.<raw body>">`) a signature of exactly these bytes, made
 * within 300 s of now? The header may contain several `v1` and there may be several secrets; one match is enough, so
 * that a secret can be rotated. Never throws.
 */
export function signatureIsGood(
  secrets: readonly string[],
  header: string | undefined,
  body: Buffer,
  nowMs: number,
): boolean {
  const parts = (header ?? '').split(',').map((part) => part.trim());
  const times = parts.filter((part) => part.startsWith('t='));
  const time = times[0]?.slice(2) ?? '';
  // Ten digits are seconds until the year 2286. This refuses milliseconds, signs and fractions.
  if (times.length !== 1 || !/^\d{1,10}$/.test(time)) return false;
  if (Math.abs(Math.floor(nowMs / 1000) - Number(time)) > signatureAgeMaxSeconds) return false;
  const expected = secrets.map((secret) => createHmac('sha256', secret).update(`${time}.`).update(body).digest());
  return parts.some((part) => part.startsWith('v1=') && expected.some((digest) => fits(part.slice(3), digest)));
}

function fits(hex: string, expected: Buffer): boolean {
  // Check the length first, because timingSafeEqual throws on unequal lengths. The provider writes lower-case hex only.
  return (
    hex.length === expected.length * 2 && /^[0-9a-f]+$/.test(hex) && timingSafeEqual(Buffer.from(hex, 'hex'), expected)
  );
}
