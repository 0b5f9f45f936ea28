import type { Language } from '@floodgate/client';
import { countryCodes, countryName } from '@floodgate/contracts/address';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Input } from '../../parts/field.js';
import { useLanguage } from '../../parts/values.js';
import { CountryTaxRates } from './country-tax-rates.js';
import { europeanUnion, wrongParts, type TypedShipping } from './shipping-field.js';
import { shippingTexts } from './shipping-texts.js';

interface Props {
  label: string;
  value: TypedShipping;
  /** Whether somebody wanted to save, so that errors are shown. */
  wasTried: boolean;
  onChange: (value: TypedShipping) => void;
}

/** The fee of a sale, and the countries to which it ships. */
export function ShippingFields({ label, value, wasTried, onChange }: Props): JSX.Element {
  const t = shippingTexts[useLanguage()];
  const wrong = wrongParts(value);
  const unit = value.currency && ` (${value.currency})`;
  const part = (name: keyof typeof wrong) =>
    ({
      name: `shipping ${name}`,
      value: value[name],
      inputMode: 'decimal',
      autocomplete: 'off',
      error: wasTried && wrong[name] ? t.wrong[name] : null,
      onText: (text: string) => onChange({ ...value, [name]: text }),
    }) as const;
  return (
    <div class="shipping-fields">
      <label class="check">
        <input type="checkbox" checked={value.isOn} onChange={() => onChange({ ...value, isOn: !value.isOn })} />
        {label}
      </label>
      {value.isOn && (
        <>
          <div class="beside">
            <Input {...part('fee')} label={t.fee + unit} hint={t.feeHint} />
            <Input {...part('freeFrom')} label={t.freeFrom + unit} placeholder={t.never} />
            <Input {...part('taxRate')} label={t.taxRate} placeholder={t.likeGoods} />
          </div>
          <Countries chosen={value.countries} onChoose={(countries) => onChange({ ...value, countries })} />
          <CountryTaxRates value={value} wasTried={wasTried} onChange={onChange} />
        </>
      )}
    </div>
  );
}

const matchesMax = 8;
/** More countries than these are folded away. */
const unfoldedMax = 8;

/** The best match first: a whole name or code, then names that start with the text, then those that contain it. */
function countriesMatching(text: string, language: Language): string[] {
  if (text === '') return [];
  const withName = (fits: (name: string) => boolean): string[] =>
    countryCodes.filter((code) => [language, 'en' as const].some((one) => fits(countryName(code, one).toLowerCase())));
  const matches = [
    countryCodes.filter((code) => code.toLowerCase() === text),
    withName((name) => name === text),
    withName((name) => name.startsWith(text)),
    withName((name) => name.includes(text)),
  ];
  return [...new Set(matches.flat())];
}

interface CountriesProps {
  label?: string;
  hint?: string;
  chosen: string[];
  onChoose: (codes: string[]) => void;
}

/** A checkbox for each chosen country, and for those that match the search. */
export function Countries({ label, hint, chosen, onChoose }: CountriesProps): JSX.Element {
  const language = useLanguage();
  const t = shippingTexts[language];
  const [search, setSearch] = useState('');
  // A country that was removed keeps its checkbox, so that the keyboard's focus stays.
  const [removed, setRemoved] = useState<string[]>([]);
  const nameOf = (code: string): string => countryName(code, language);
  const text = search.trim().toLowerCase();
  const matches = countriesMatching(text, language).slice(0, matchesMax);
  const listed = [...new Set([...chosen, ...removed])];
  const isFolded = listed.length > unfoldedMax;
  const toggle = (code: string): void => {
    if (!chosen.includes(code)) return onChoose([...chosen, code]);
    setRemoved([...removed, code]);
    onChoose(chosen.filter((one) => one !== code));
  };
  const boxes = (codes: readonly string[]): JSX.Element => (
    <div class="countries">
      {[...new Set(codes)]
        .toSorted((a, b) => nameOf(a).localeCompare(nameOf(b), language))
        .map((code) => (
          <label key={code} class="check">
            <input type="checkbox" checked={chosen.includes(code)} onChange={() => toggle(code)} />
            {nameOf(code)}
          </label>
        ))}
    </div>
  );
  const pickOnEnter = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || event.isComposing) return;
    event.preventDefault();
    if (!matches[0]) return;
    onChoose([...new Set([...chosen, matches[0]])]);
    setSearch('');
  };
  const hasEurope = europeanUnion.every((code) => chosen.includes(code));
  return (
    <div role="group" aria-label={label ?? t.countries}>
      <Input
        type="search"
        autocomplete="off"
        label={label ?? t.countries}
        placeholder={t.find}
        hint={text !== '' && matches.length === 0 ? t.notFound : (hint ?? t.findHint)}
        value={search}
        onText={setSearch}
        onKeyDown={pickOnEnter}
      />
      {boxes(isFolded ? matches : [...listed, ...matches])}
      {isFolded && (
        <details>
          <summary>{t.countryCount(chosen.length)}</summary>
          {boxes(listed)}
        </details>
      )}
      <button
        type="button"
        class="link"
        onClick={() => {
          setRemoved([]);
          onChoose(hasEurope ? [] : [...new Set([...chosen, ...europeanUnion])]);
        }}
      >
        {hasEurope ? t.clear : t.addEurope}
      </button>
    </div>
  );
}
