import { isRaffle } from '@floodgate/client';
import type { JSX } from 'preact';
import { useAction } from '../parts/action.js';
import { Confirm } from '../parts/confirm.js';
import { ErrorMessage } from '../parts/error-message.js';
import { say } from '../parts/toast.js';
import { useRaffleTexts } from '../sales/raffle/raffle-texts.js';
import type { LiveSale } from './live-sale.js';
import { useLiveTexts } from './live-texts.js';

/** Pause, resume and end. Those that harm somebody first say whom, in present numbers. */
export function Controls({ sale }: { sale: LiveSale }): JSX.Element | null {
  const t = useLiveTexts();
  const raffle = useRaffleTexts();
  const { run, error } = useAction();
  const { title, state } = sale;
  const path = { id: sale.saleId };
  if (state !== 'OPEN' && state !== 'PAUSED') return null;
  const resume = async (): Promise<void> => {
    if ((await run('resumeSale', { path })).ok) say(t.resumed(title));
  };
  return (
    <>
      {state === 'OPEN' ? (
        <Confirm title={t.pauseAsk(title)} action={t.pause} isDangerous onConfirm={() => run('pauseSale', { path })}>
          <p>{isRaffle(sale) ? raffle.pauseHint : t.pauseSays(sale)}</p>
        </Confirm>
      ) : (
        <button class="primary" onClick={() => void resume()}>
          {t.resume}
        </button>
      )}
      <Confirm title={t.endAsk(title)} action={t.end} isDangerous onConfirm={() => run('closeSale', { path })}>
        <p>{t.endSays(sale)}</p>
        {isRaffle(sale) && <p>{raffle.endHint}</p>}
      </Confirm>
      <ErrorMessage error={error} />
    </>
  );
}
