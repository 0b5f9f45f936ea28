import { useQuery, type QueryResult } from '../../parts/use-query.js';
import { timeText, useLanguage } from '../../parts/values.js';
import type { Raffle, Stage } from './raffle-stage.js';
import { useRaffleTexts } from './raffle-texts.js';

const everyMs = 3_000;

/** Follows a raffle. @param saleId null: there is none */
export const useRaffle = (saleId: string | null, { isOver = false } = {}): QueryResult<Raffle> =>
  useQuery('getAdminRaffle', saleId !== null && { path: { id: saleId } }, isOver ? {} : { everyMs });

/** What a raffle does, and what happens next. */
export function useStageText() {
  const t = useRaffleTexts();
  const language = useLanguage();
  return (stage: Stage, raffle: Raffle, { closesAt }: { closesAt: string }): readonly [string, string] =>
    t.stages[stage]({ entriesClose: timeText(raffle.entriesCloseAt, language), ends: timeText(closesAt, language) });
}
