import type { Refusal, Sale } from '@floodgate/client';
import type { JSX } from 'preact';
import { useWords } from '../../texts/words.js';
import { refusalIn } from '../refusal-in.js';
import { useRaffleTexts } from './raffle-texts.js';

/** Why an entry was not made or taken back. The usual texts of these codes speak of buying. */
export function RaffleRefusal({ sale, refusal }: { sale: Sale; refusal: Refusal }): JSX.Element {
  const t = useRaffleTexts().refusals;
  const words = useWords();
  function text(): string {
    const reason = 'reason' in refusal ? refusal.reason : null;
    if (refusal.code === 'LIMIT_REACHED') return refusal.scope === 'ip' ? t.perAddress(refusal.limit) : t.full;
    if (refusal.code === 'SALE_ENDED' || reason === 'over') return t.over;
    if (reason === 'entries-closed') return t.closed;
    return reason === 'has-order' ? t.hasOrder : refusalIn(sale, refusal, words);
  }
  return (
    <p class="fault" role="alert">
      {text()}
    </p>
  );
}
