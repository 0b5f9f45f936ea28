import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import './consequences.css';
import { useConsequenceTexts } from './consequences-texts.js';

/** Keeps its form from being sent until somebody has confirmed the prices that change by more than half. */
export function SecondLook({ changes }: { changes: readonly Schemas['FieldChange'][] }): JSX.Element | null {
  const t = useConsequenceTexts();
  const large = changes.filter(({ isLarge }) => isLarge);
  if (large.length === 0) return null;
  // The key clears the box if other prices arrive while the form is open.
  return (
    <label class="notice warn second-look">
      <input key={JSON.stringify(large)} type="checkbox" required /> {t.large(large.length)}
    </label>
  );
}
