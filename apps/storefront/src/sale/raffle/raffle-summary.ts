import type { SalePhase, SaleSummary, ServerClock } from '@floodgate/client';
import { useRaffleTexts } from './raffle-texts.js';
import { stageOf } from './stage.js';

export interface RaffleSummary {
  chip: string;
  opensAt: (time: string) => string;
  /** The countdown while entries are open. */
  left: { label: string; time: string } | null;
}

/** What the list of sales says about a raffle. It sends no request, so it cannot tell whether the draw is over. */
export function raffleSummary(
  sale: SaleSummary,
  phase: SalePhase,
  clock: ServerClock,
  language: string,
): RaffleSummary {
  const t = useRaffleTexts.table(language);
  const stage = stageOf(sale, phase, null, clock.isKnown ? clock.now() : 0);
  const time = stage === 'open' && sale.entriesCloseAt;
  return { chip: t.stages[stage], opensAt: t.opensAt, left: time ? { label: t.closesIn, time } : null };
}
