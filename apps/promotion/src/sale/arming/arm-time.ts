import { backOffDelay } from '@floodgate/platform';

/**
 * A sale is loaded into Redis this long before it opens. This leaves time to repair errors, and Redis does not have to hold sales that open
 * much later.
 */
export const armLeadMs = 10 * 60_000;

/**
 * How long to wait for `sale.armed` before the arming is requested again. A lost request must be repeated, but a large sale that is still
 * loading must not be requested all the time.
 * @param requests the number of requests so far, at least 1
 */
export const armAgainAfterMs = (requests: number): number => backOffDelay(requests, 5_000, 30_000);

/**
 * The time until the next check of a sale that failed its checklist. It is short, so that a sale is armed soon after its errors are
 * repaired.
 */
export const checkAgainAfterMs = 3_000;
