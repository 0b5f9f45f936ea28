import { refuse, type PlainReason, type Refusal } from '@floodgate/contracts';

type LimitScope = 'ip' | 'account' | 'sale';

/** An exceeded limit, and the time until the next request is allowed. */
export interface Limited {
  scope: LimitScope;
  waitMs: number;
}

const reasons: Record<LimitScope, PlainReason> = {
  ip: 'ip-rate-limited',
  account: 'account-rate-limited',
  sale: 'sale-rate-limited',
};
const waitMinMs = 250;
const waitMaxMs = 60_000;

/**
 * Returns a 429 with the time until a retry makes sense, plus up to half of it, so that clients refused together do not
 * retry together.
 */
export function rateLimited({ scope, waitMs }: Limited): Refusal {
  const baseMs = Math.min(Math.max(waitMs, waitMinMs), waitMaxMs);
  return refuse('RATE_LIMITED', reasons[scope], { scope, retryAfterMs: Math.ceil(baseMs * (1 + Math.random() / 2)) });
}
