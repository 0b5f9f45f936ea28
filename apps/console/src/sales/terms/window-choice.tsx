import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { Choice } from './choice.js';
import { useFixed } from './fixed-fields.js';
import type { FormValues } from './terms.js';
import { useTermTexts } from './terms-texts.js';

interface Props {
  values: FormValues;
  onChange: (values: FormValues) => void;
}

/** The length that the long option offers in a sale without a winners' window. */
const offeredHours = '12';

/** Turns the winners' window on or off. The length of each window is under "More settings". */
export function WindowChoice({ values, onChange }: Props): JSX.Element {
  const t = useTermTexts().window;
  const hours = values.winnersHours.trim();
  // Switching back restores the merchant's own length.
  const lastHours = useRef(offeredHours);
  if (hours !== '') lastHours.current = hours;
  return (
    <fieldset class="lockable" disabled={useFixed().field('winnersHours')} role="presentation">
      <Choice
        name="window"
        label={t.label}
        options={{ long: t.long(lastHours.current), short: t.short(values.paymentMinutes.trim()) }}
        hints={t.hints}
        value={hours === '' ? 'short' : 'long'}
        onChoose={(length) => onChange({ ...values, winnersHours: length === 'long' ? lastHours.current : '' })}
      />
    </fieldset>
  );
}
