import { countryCodes, countryName } from '@floodgate/contracts/address';
import type { JSX } from 'preact';
import { Input, Select } from '../../parts/field.js';
import { useLanguage } from '../../parts/values.js';
import './country-tax-rates.css';
import { wrongCountryRates, type TypedCountryRate, type TypedShipping } from './shipping-field.js';
import { shippingTexts } from './shipping-texts.js';

interface Props {
  value: TypedShipping;
  /** Whether somebody wanted to save, so that errors are shown. */
  wasTried: boolean;
  onChange: (value: TypedShipping) => void;
}

/** A row for each tax rate that a country of delivery replaces. */
export function CountryTaxRates({ value, wasTried, onChange }: Props): JSX.Element {
  const language = useLanguage();
  const t = shippingTexts[language];
  const { countries, countryTaxRates: rows = [] } = value;
  const wrong = wrongCountryRates(value);
  const setRows = (countryTaxRates: TypedCountryRate[]): void => onChange({ ...value, countryTaxRates });
  const options = [
    ...new Set([...(countries.length > 0 ? countries : countryCodes), ...rows.map((row) => row.country)]),
  ]
    .filter(Boolean)
    .map((code) => [code, countryName(code, language)] as const)
    .sort(([, a], [, b]) => a.localeCompare(b, language));
  const set = (at: number, name: keyof TypedCountryRate) => (text: string) =>
    setRows(rows.with(at, { ...rows[at]!, [name]: text }));
  const field = (at: number, name: keyof TypedCountryRate) => {
    const error = wasTried ? wrong[at]![name] : null;
    return { name: `shipping ${name} ${at}`, value: rows[at]![name], error: error && t.wrong[error] };
  };
  const rate = (at: number, name: 'insteadOf' | 'taxRate') =>
    ({ ...field(at, name), inputMode: 'decimal', autocomplete: 'off', onText: set(at, name) }) as const;
  // Merchants usually enter the same rate for one country after the other.
  const add = (): void => setRows([...rows, { country: '', insteadOf: rows.at(-1)?.insteadOf ?? '', taxRate: '' }]);
  return (
    <div class="country-tax-rates" role="group" aria-label={t.byCountry}>
      {rows.length > 0 && <b>{t.byCountry}</b>}
      {rows.length > 0 && <small>{t.byCountryHint}</small>}
      {rows.map((_, at) => (
        <div key={at} class="country-rate">
          <Select
            {...field(at, 'country')}
            label={t.country}
            options={[['', t.choose], ...options]}
            onChoose={set(at, 'country')}
          />
          <Input {...rate(at, 'insteadOf')} label={t.insteadOf} />
          <Input {...rate(at, 'taxRate')} label={t.rateThere} />
          <button type="button" class="link" onClick={() => setRows(rows.toSpliced(at, 1))}>
            {t.removeRate}
          </button>
        </div>
      ))}
      <button type="button" class="link" onClick={add}>
        {t.addRate}
      </button>
    </div>
  );
}
