import { refuse, type Refusal } from '@floodgate/contracts';

type LimitScope = 'ip' | 'account' | 'sale';

/** An exceeded limit, and the time until the next request is allowed. */
export interface Limited {
  scope: LimitScope;
  waitMs: number;
}

const details: Record<LimitScope, string> = {
  ip: 'Too many requests come from this address.',
  account: 'This account sends too many requests.',
  sale: 'Too many attempts in this sale.',
};
const waitMinMs = 250;
const waitMaxMs = 60_000;

/**
 * Returns a 429 with the time until a retry makes sense, plus up to half of it, so that clients refused together do not
 * retry together.
 */
export function rateLimited({ scope, waitMs }: Limited): Refusal {
  const baseMs = Math.min(Math.max(waitMs, waitMinMs), waitMaxMs);
  return refuse('RATE_LIMITED', details[scope], { scope, retryAfterMs: Math.ceil(baseMs * (1 + Math.random() / 2)) });
}
