import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useSalesTexts } from './sales-texts.js';

export type SaleState = Schemas['SaleState'];

const looks: Record<SaleState, 'good' | 'warn' | 'bad' | 'muted'> = {
  DRAFT: 'muted',
  SUBMITTED: 'warn',
  APPROVED: 'good',
  ARMED: 'good',
  OPEN: 'good',
  PAUSED: 'warn',
  ENDED: 'muted',
  REJECTED: 'bad',
  WITHDRAWN: 'bad',
};

export function StateChip({ state }: { state: SaleState }): JSX.Element {
  const t = useSalesTexts();
  return <span class={`chip ${looks[state]}`}>{t.states[state]}</span>;
}
