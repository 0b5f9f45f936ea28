import './products.css';
import type { JSX } from 'preact';
import { useId, useMemo, useState } from 'preact/hooks';
import { extraMark, isMarkedExtra } from '../../spreadsheet/products/extras.js';
import { groupBy, oneLine, textOf } from '../../spreadsheet/products/product-rows.js';
import { withEdit, type Assortment } from '../editor/assortment.js';
import type { CheckedRows } from '../editor/use-checked.js';
import { useFixed } from '../terms/fixed-fields.js';
import type { SaleType } from '../terms/form-field.js';
import { useExtrasTexts } from './extras-texts.js';
import { canHaveExtras } from './has-extras.js';
import type { Variants } from './variant-rows.js';

/** A sale with more products gets a search. */
const choicesMax = 12;

interface Props extends CheckedRows {
  type: SaleType;
  assortment: Assortment;
  onChange: (next: Assortment) => void;
}

/** Asks which products are extras. */
export function ExtrasQuestion({ type, assortment, rows, checked, onChange }: Props): JSX.Element | null {
  const t = useExtrasTexts();
  const hintId = useId();
  const isFixed = useFixed().item('extra');
  const [search, setSearch] = useState('');
  const products = useMemo(() => namedProducts({ rows, checked }), [rows, checked]);
  if (!canHaveExtras(type, products.length)) return null;
  const marked = products.filter(({ isExtra }) => isExtra);
  const hasSearch = products.length > choicesMax;
  const found = products.filter(({ name }) => !hasSearch || name.toLowerCase().includes(search.trim().toLowerCase()));
  const shown = new Set([...found.slice(0, choicesMax), ...marked.slice(0, choicesMax)]);
  const mark = (variants: Variants, isExtra: boolean): void =>
    onChange(
      variants.reduce((next, { number }) => withEdit(next, number, 'extra', isExtra ? extraMark : ''), assortment),
    );
  return (
    <div class="card extras-question">
      <fieldset disabled={isFixed} aria-describedby={hintId}>
        <legend>{t.question}</legend>
        <p id={hintId}>{t.hint}</p>
        {hasSearch && (
          <input
            type="search"
            aria-label={t.find}
            placeholder={t.find}
            value={search}
            onInput={({ currentTarget }) => setSearch(currentTarget.value)}
          />
        )}
        <div>
          {[...shown].map(({ name, variants, isExtra }) => (
            <label key={name}>
              <input
                type="checkbox"
                name="extra"
                checked={isExtra}
                onChange={({ currentTarget }) => mark(variants, currentTarget.checked)}
              />
              <span dir="auto">{name}</span>
            </label>
          ))}
        </div>
        {marked.length === products.length && (
          <p class="notice warn" role="status">
            {t.onlyExtras}
          </p>
        )}
      </fieldset>
    </div>
  );
}

function namedProducts({ rows, checked }: CheckedRows): { name: string; variants: Variants; isExtra: boolean }[] {
  const leftOut = new Set(checked.leftOut);
  const products = groupBy(
    rows.filter(({ number }) => !leftOut.has(number)),
    ({ values }) => oneLine(textOf(values.title)),
  );
  products.delete('');
  return [...products].map(([name, variants]) => ({ name, variants, isExtra: variants.some(isMarkedExtra) }));
}
