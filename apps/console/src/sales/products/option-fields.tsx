import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Field, Input } from '../../parts/field.js';
import { optionFields } from '../../spreadsheet/products/product-columns.js';
import { variantsMax } from '../../spreadsheet/products/variants.js';
import { useProductTexts } from './products-texts.js';
import { optionNamesOf, splitValues, valuesOf, withOptionNames, withValues } from './variant-rows.js';
import { withoutOption, withoutValue, type Variants } from './variant-rows.js';

interface Props {
  variants: Variants;
  onChange: (variants: Variants) => void;
}

/** The options of a product, such as size and colour. Each combination of their values is a variant. */
export function OptionFields({ variants, onChange }: Props): JSX.Element {
  const t = useProductTexts();
  const names = optionNamesOf(variants);
  const next = t.usualOptions.find((name) => !names.includes(name)) ?? '';
  return (
    <>
      {names.map((_, option) => (
        <Option key={option} variants={variants} option={option} onChange={onChange} />
      ))}
      {names.length < optionFields.length && (
        <button class="add-option" onClick={() => onChange(withOptionNames(variants, [...names, next]))}>
          {names.length === 0 ? t.addOption : t.addAnotherOption}
        </button>
      )}
    </>
  );
}

function Option({ variants, option, onChange }: Props & { option: number }): JSX.Element {
  const t = useProductTexts();
  const [isTooMany, setTooMany] = useState(false);
  const names = optionNamesOf(variants);
  const add = (field: HTMLInputElement): void => {
    const values = splitValues(field.value);
    const next = withValues(variants, option, values);
    setTooMany(next === null);
    if (next === null || values.length === 0) return;
    field.value = '';
    onChange(next);
  };
  return (
    <div class="option-fields">
      <Input
        label={t.optionName}
        maxLength={80}
        value={names[option]}
        onText={(name) => onChange(withOptionNames(variants, names.with(option, name)))}
      />
      <Field label={t.values} hint={t.valuesHint} error={isTooMany ? t.tooMany(variantsMax) : null}>
        <input
          name="option values"
          autocomplete="off"
          onChange={({ currentTarget }) => add(currentTarget)}
          onKeyDown={({ key, isComposing, currentTarget }) => key === 'Enter' && !isComposing && add(currentTarget)}
        />
      </Field>
      <div class="row">
        {valuesOf(variants, option).map((value) => (
          <button
            key={value}
            class="option-value"
            aria-label={t.removeValue(value)}
            onClick={() => onChange(withoutValue(variants, option, value))}
          >
            {value} ×
          </button>
        ))}
        <button class="link" onClick={() => onChange(withoutOption(variants, option))}>
          {t.removeOption}
        </button>
      </div>
    </div>
  );
}
