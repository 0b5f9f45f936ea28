import { optionsOf, variantsWith, type Variants } from '@floodgate/client';
import type { JSX } from 'preact';
import { Picture } from '../../look/picture.js';
import { useWords } from '../../texts/words.js';
import { columnsFor, sizeOptionOf, swatchOptionOf, type Values } from './products.js';

interface Props {
  variants: Variants;
  values: Values;
  onPick: (values: Values) => void;
  /** The option that the buyer is asked to pick a value of. */
  asked: string | undefined;
  sizeGuideUrl: string | undefined;
  pictureBase: string;
}

/**
 * A group of radio buttons for each option. A size is marked if it is sold out, or does not exist, in the picked
 * colour; a colour only if all its sizes are sold out. A marked value can still be picked: for the waitlist, or on the
 * way to another combination.
 */
export function Options({ variants, values, onPick, asked, sizeGuideUrl, pictureBase }: Props): JSX.Element {
  const { t } = useWords();
  const sizeOption = sizeOptionOf(variants);
  const swatchOption = swatchOptionOf(variants);
  const radio = (name: string, value: string): JSX.Element => {
    const matches = variantsWith(variants, new Map(name === sizeOption ? values : []).set(name, value));
    const lack = matches.some(({ pulled }) => !pulled)
      ? matches.every(({ soldOut }) => soldOut) && t.soldOut
      : t.unavailable;
    const label = lack ? `${value}, ${lack}` : value;
    const photo = name === swatchOption && matches.find(({ imageUrl }) => imageUrl)?.imageUrl;
    return (
      <label key={value} class={matches[0] ? (lack ? 'out' : '') : 'absent'} title={label}>
        <input
          type="radio"
          name={`${variants[0].id} ${name}`}
          aria-label={label}
          checked={values.get(name) === value}
          onChange={() => onPick(new Map(values).set(name, value))}
        />
        <span dir="auto">{photo ? <Picture url={photo} title={value} base={pictureBase} sizes="56px" /> : value}</span>
      </label>
    );
  };
  return (
    <>
      {[...optionsOf(variants)].map(([name, all]) => (
        <div key={name} class={`option ${name === swatchOption ? 'swatches' : ''}`}>
          <p class="option-name">
            {name === asked ? (
              <b class="fault" role="alert">
                {t.pickFirst(name)}
              </b>
            ) : (
              <span dir="auto">
                {name} {name === swatchOption && <b>{values.get(name)}</b>}
              </span>
            )}
            {name === sizeOption && sizeGuideUrl && (
              <a href={sizeGuideUrl} target="_blank" rel="noreferrer">
                {t.sizeGuide}
              </a>
            )}
          </p>
          <div role="radiogroup" aria-label={name} style={{ '--columns': String(columnsFor([...all])) }}>
            {[...all].map((value) => radio(name, value))}
          </div>
        </div>
      ))}
    </>
  );
}
