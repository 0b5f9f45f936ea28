const leadMs = { first: 3_000, longest: 48_000 };

/**
 * Prepares something that must be ready before a time of the test's choice, such as a sale whose line buyers join before the opening. A
 * fixed lead time would be too short on a slow machine, and wasted on a fast one. So a preparation that ends too late is dropped, and made
 * again with twice the lead time. Assert what the test is about afterwards: only errors that come in time are thrown at once.
 * @param prepare gets the time by which it must have ended
 */
export async function inTime<T>(prepare: (byMs: number) => Promise<T>, firstLeadMs = leadMs.first): Promise<T> {
  for (let lead = firstLeadMs; ; lead *= 2) {
    const byMs = Date.now() + lead;
    const preparing = prepare(byMs);
    const [outcome] = await Promise.allSettled([preparing]);
    if (Date.now() < byMs) return preparing;
    if (lead >= leadMs.longest) throw new Error(`the preparation takes more than ${lead} ms`, { cause: outcome });
  }
}
