import type { Refusal, Sale, Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useWords } from '../../texts/words.js';
import { refusalIn } from '../refusal-in.js';
import { useRaffleTexts } from './raffle-texts.js';

type RaffleReason = Schemas['RaffleProblem']['reason'];

/** Null: only staff get this reason. */
const textNames: Record<RaffleReason, 'closed' | 'hasOrder' | 'over' | null> = {
  'entries-closed': 'closed',
  'has-order': 'hasOrder',
  over: 'over',
  'not-closed': null,
  'round-not-due': null,
  drawn: null,
};

/** Why an entry was not made or taken back. The usual texts of these codes speak of buying. */
export function RaffleRefusal({ sale, refusal }: { sale: Sale; refusal: Refusal }): JSX.Element {
  const t = useRaffleTexts().refusals;
  const words = useWords();
  function text(): string {
    if (refusal.code === 'LIMIT_REACHED') return refusal.scope === 'ip' ? t.perAddress(refusal.limit) : t.full;
    if (refusal.code === 'SALE_ENDED') return t.over;
    const name = textNames[refusal.reason as RaffleReason];
    return name ? t[name] : refusalIn(sale, refusal, words);
  }
  return (
    <p class="fault" role="alert">
      {text()}
    </p>
  );
}
