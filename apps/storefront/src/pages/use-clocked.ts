import type { SaleSummary, ServerClock } from '@floodgate/client';
import { useEffect, useState } from 'preact/hooks';

/** The sales in their states of this moment. Between two responses, they open and end by the platform's clock, without a request. */
export function useClocked(clock: ServerClock, sales: SaleSummary[] | null): SaleSummary[] | null {
  const [, setTurn] = useState(0);
  // The device's clock may be wrong. Until the platform's time is known, the states of the response count.
  const nowMs = clock.isKnown ? clock.now() : 0;
  const times =
    sales?.flatMap(({ opensAt, closesAt, entriesCloseAt = closesAt }) =>
      [opensAt, entriesCloseAt, closesAt].map(Date.parse),
    ) ?? [];
  const nextMs = Math.min(...times.filter((ms) => ms > nowMs));
  useEffect(
    () => (Number.isFinite(nextMs) ? clock.at(nextMs, () => setTurn((turn) => turn + 1)) : undefined),
    [clock, nextMs],
  );
  return sales && sales.map((sale) => ({ ...sale, state: stateAt(sale, nowMs) }));
}

function stateAt({ state, opensAt, closesAt }: SaleSummary, nowMs: number): SaleSummary['state'] {
  if (Date.parse(closesAt) <= nowMs && state !== 'WITHDRAWN') return 'ENDED';
  return state === 'ARMED' && Date.parse(opensAt) <= nowMs ? 'OPEN' : state;
}
