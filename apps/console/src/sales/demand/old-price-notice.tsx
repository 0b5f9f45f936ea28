import type { JSX } from 'preact';
import { useAction } from '../../parts/action.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { say } from '../../parts/toast.js';
import { useDemandTexts } from './demand-texts.js';

interface Props {
  saleId: string;
  buyers: number;
  onAsked?: () => void;
}

/** Warns that waiting buyers still have the price from before a correction, and offers to ask them for the new one. */
export function OldPriceNotice({ saleId, buyers, onAsked }: Props): JSX.Element | null {
  const t = useDemandTexts();
  const { run, isBusy, error } = useAction();
  if (buyers === 0) return null;
  const ask = async (): Promise<void> => {
    if (isBusy) return;
    const response = await run('repriceWaitlist', { path: { id: saleId } });
    if (!response.ok) return;
    say(t.asked(response.value.asked));
    onAsked?.();
  };
  return (
    <div class="notice warn old-price-notice">
      <p>
        <b>{t.atOldPrice(buyers)}</b> {t.askHint}
      </p>
      <button type="button" aria-busy={isBusy} onClick={() => void ask()}>
        {t.ask}
      </button>
      <ErrorMessage error={error} />
    </div>
  );
}
