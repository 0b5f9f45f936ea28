import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { Confirm } from '../../parts/confirm.js';
import { useDemandTexts } from './demand-texts.js';

/** Offers to stop the waitlist that a closed sale still serves. */
export function EndWaitlist({ sale }: { sale: Schemas['Sale'] }): JSX.Element {
  const t = useDemandTexts();
  return (
    <Confirm
      title={t.endTitle}
      action={t.end}
      isDangerous
      onConfirm={(run) => run('closeSale', { path: { id: sale.id } })}
      done={t.ended}
    >
      <p>{t.endHint}</p>
    </Confirm>
  );
}
