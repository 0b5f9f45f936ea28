import { describeState, type PurchaseState } from '@floodgate/client';
import type { JSX } from 'preact';
import { showAtOnce } from '../../look/show-at-once.js';
import { useWords } from '../../texts/words.js';

/** A buyer's request goes on while the storefront shows another page. This says how it stands, and leads back to its sale. */
export function StateNotice({ state, saleUrl }: { state: PurchaseState; saleUrl: string }): JSX.Element | null {
  const { t, language } = useWords();
  if (!state.sale || ['loading', 'upcoming', 'open'].includes(state.name)) return null;
  // The time to pay runs, wherever the buyer has scrolled to.
  const isUrgent = state.name === 'to-pay';
  return (
    <div class="state-notice card" data-state={state.name} ref={isUrgent ? showAtOnce : null}>
      <p role="status">
        <small dir="auto">{state.sale.title}</small> {describeState(state, language).sentence}
      </p>
      <a class={`button ${state.action ? 'primary' : ''}`} href={saleUrl}>
        {t.toSale}
      </a>
    </div>
  );
}
