import { expect } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import { nextPoll, type Api, type ApiResponse, type Buyer } from '../../support/api.js';
import { inTime } from '../../support/in-time.js';

const buyers = 12;
/** Buyers send requests for this long before the opening. */
const earlyMs = 2_000;
const openMs = 4_000;
/** The attempts of each buyer after the end. */
const lateAttempts = 4;

/** A request and its response. The test and Redis use the same clock: that of this machine. */
interface Seen {
  sentAtMs: number;
  respondedAtMs: number;
  code: string;
  decidedAtMs: number | null;
}

/** Buyers send requests without a pause, from before the opening of a sale until after its end. */
export async function expectExactTimes(api: Api): Promise<void> {
  const { sale, opensAtMs, closesAtMs } = await inTime(async (byMs) => {
    const times = { opensAtMs: byMs + earlyMs, closesAtMs: byMs + earlyMs + openMs };
    const armed = await api.armedSale([{ quota: 100_000 }], {
      opensAt: new Date(times.opensAtMs).toISOString(),
      closesAt: new Date(times.closesAtMs).toISOString(),
    });
    return { sale: armed, ...times };
  });
  const attempts: Seen[] = [];
  const tokens: Seen[] = [];
  const plan = { saleId: sale.id, itemId: sale.items[0]!.id, fromMs: opensAtMs - earlyMs, closesAtMs };
  await Promise.all(Array.from({ length: buyers }, () => shop(api.buyer(), plan, attempts, tokens)));

  const accepted = attempts.filter((seen) => seen.code === 'ACCEPTED');
  const outside = accepted.filter((seen) => seen.decidedAtMs! < opensAtMs || seen.decidedAtMs! >= closesAtMs);
  const all = [...attempts, ...tokens];
  const refusedInside = all.filter(
    (seen) =>
      (seen.code === 'SALE_NOT_OPEN' && seen.sentAtMs >= opensAtMs) ||
      (seen.code === 'SALE_ENDED' && seen.respondedAtMs < closesAtMs),
  );
  expect({ outside, refusedInside }).toEqual({ outside: [], refusedInside: [] });
  const codes = new Set(all.map(({ code }) => code));
  // These say nothing about the time. A gateway on a busy machine may be overloaded for a moment.
  for (const code of ['ENTRY_TOKEN_INVALID', 'OVERLOADED']) codes.delete(code);
  expect(codes).toEqual(new Set(['SALE_NOT_OPEN', 'TOKEN', 'ACCEPTED', 'SALE_ENDED']));
}

/** Sends requests without a pause: with an invalid entry token until the sale opens, then with a valid one. */
async function shop(
  buyer: Buyer,
  { saleId, itemId, fromMs, closesAtMs }: { saleId: string; itemId: string; fromMs: number; closesAtMs: number },
  attempts: Seen[],
  tokens: Seen[],
): Promise<void> {
  let entryToken = 'none-yet';
  while (Date.now() < fromMs) await nextPoll();
  for (let late = 0; late < lateAttempts;) {
    if (entryToken === 'none-yet') {
      const given = await timed(() =>
        buyer.api.call('POST', `/v1/sales/${saleId}/entry-token`, { token: buyer.token }),
      );
      tokens.push(given.seen);
      if (given.response.status === 200) entryToken = given.response.body.token;
    }
    const tried = await timed(() =>
      buyer.reserve(saleId, [{ itemId, quantity: 1 }], { key: randomUUID(), entryToken }),
    );
    attempts.push(tried.seen);
    if (tried.seen.sentAtMs >= closesAtMs && tried.seen.code !== 'OVERLOADED') late++;
  }
}

async function timed(call: () => Promise<ApiResponse>): Promise<{ seen: Seen; response: ApiResponse }> {
  const sentAtMs = Date.now();
  const response = await call();
  const code = response.status === 202 ? 'ACCEPTED' : response.status === 200 ? 'TOKEN' : String(response.body.code);
  return {
    response,
    seen: {
      sentAtMs,
      respondedAtMs: Date.now(),
      code,
      decidedAtMs: response.status === 202 ? Date.parse(response.body.judgedAt) : null,
    },
  };
}
