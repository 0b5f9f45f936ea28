import type { JSX } from 'preact';
import { useWords } from '../../texts/words.js';
import { optionsOf, variantWith, type Variants } from './products.js';
import type { ShownVariant } from './use-variant.js';

/**
 * A group of radio buttons for each option. A value is marked if it is sold out, or does not exist, together with the other options'
 * values. It can still be picked: for the waitlist, or on the way to another combination.
 */
export function Options({ variants, shown }: { variants: Variants; shown: ShownVariant }): JSX.Element {
  const { t } = useWords();
  const radio = (name: string, value: string): JSX.Element => {
    const values = new Map(shown.values).set(name, value);
    const item = variantWith(variants, values);
    const lack = item ? item.soldOut && t.soldOut : t.unavailable;
    return (
      <label key={value} class={item ? (lack ? 'out' : '') : 'absent'} title={lack || undefined}>
        <input
          type="radio"
          name={`${variants[0].id} ${name}`}
          aria-label={lack ? `${value}, ${lack}` : value}
          checked={shown.values.get(name) === value}
          onChange={() => shown.show(values)}
        />
        <span dir="auto">{value}</span>
      </label>
    );
  };
  return (
    <>
      {[...optionsOf(variants)].map(([name, values]) => (
        <fieldset key={name} class="option">
          <legend dir="auto">{name}</legend>
          {[...values].map((value) => radio(name, value))}
        </fieldset>
      ))}
    </>
  );
}
