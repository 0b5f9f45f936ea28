import './products.css';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { say } from '../../parts/toast.js';
import type { CellError } from '../../spreadsheet/products/check.js';
import type { ProductRow } from '../../spreadsheet/products/product-rows.js';
import { typedRows, type Assortment, type AssortmentChange } from '../editor/assortment.js';
import { CellQuestions } from '../editor/cell-questions.js';
import { Result } from '../editor/check-step.js';
import { useErrorTexts } from '../editor/error-texts.js';
import { TaxField } from '../editor/tax-field.js';
import type { CheckedRows } from '../editor/use-checked.js';
import { ProductCard } from './product-card.js';
import { useFixed } from '../terms/fixed-fields.js';
import { useProductTexts } from './products-texts.js';
import { hasProduct } from './used-again.js';
import type { ErrorOf } from './variant-list.js';
import { copyOf, newCardOf, productsOf, typedIn, withProduct, type Variants } from './variant-rows.js';

/** So many products are shown at first. A sale with more opens as a table. */
export const cardsAtOnce = 20;

interface Props extends CheckedRows {
  assortment: Assortment;
  /** Whether somebody wanted to save, so that empty fields are errors. */
  wasTried: boolean;
  /** What an added product starts with. */
  newProduct?: ProductRow['values'];
  onChange: (change: AssortmentChange) => void;
}

const changed = (assortment: Assortment, card: number, variants: Variants): Assortment => ({
  ...assortment,
  rows: withProduct(typedRows(assortment), card, variants),
  edits: {},
  removed: [],
});

const add =
  (variants: Variants) =>
  (newest: Assortment): Assortment =>
    changed(
      newest,
      newCardOf(newest.rows),
      variants.map((row) => ({ ...row, number: 0 })),
    );

/** The first name for a copy that no product has yet. */
function freeName(assortment: Assortment, nameOf: (number: number) => string): string {
  let number = 1;
  while (hasProduct(assortment, nameOf(number))) number++;
  return nameOf(number);
}

/** A copy goes to the end of the list, where its name is the first thing to change. */
function selectLastName(): void {
  const name = [...document.querySelectorAll<HTMLInputElement>('[name="product title"]')].at(-1);
  name?.focus();
  name?.select();
}

/** The products of a sale that has no file, each with its pictures and variants. */
export function ProductCards({ assortment, rows, checked, wasTried, newProduct = {}, onChange }: Props): JSX.Element {
  const t = useProductTexts();
  const words = useErrorTexts();
  const [shown, setShown] = useState(cardsAtOnce);
  const products = [...productsOf(typedRows(assortment))];
  const skus = new Map(rows.map(({ number, values }) => [number, String(values.skuId ?? '')]));
  const errorsByRow = new Map<number, CellError[]>();
  for (const error of checked.errors) errorsByRow.set(error.row, [...(errorsByRow.get(error.row) ?? []), error]);
  const errorOf: ErrorOf = (variants, fields) => {
    const found = variants
      .flatMap(({ number }) => errorsByRow.get(number) ?? [])
      .find(({ field, kind }) => fields.includes(field) && (kind !== 'missing' || (wasTried && field !== 'skuId')));
    return found && (t.errors[found.kind] ?? words.cells[found.kind](found.detail ?? ''));
  };
  const hasTax = Boolean(assortment.rules.taxRate) || rows.some(({ values }) => values.taxRate);
  const invalid = new Set(wasTried ? checked.errors.map(({ row }) => row) : []);
  const listed = products.filter(
    ([, variants], at) => at < shown || variants.some(({ number }) => invalid.has(number)),
  );
  const append = (variants: Variants): void => {
    setShown(Math.max(shown, products.length + 1));
    onChange(add(variants)(assortment));
  };
  const duplicate = (variants: Variants): void => {
    const name = typedIn(variants[0], 'title').trim();
    append(copyOf(variants, name && freeName(assortment, (number) => t.copyName(name, number))));
    requestAnimationFrame(selectLastName);
  };
  return (
    <div class="product-cards">
      {listed.map(([card, variants]) => (
        <ProductCard
          key={card}
          variants={variants}
          errorOf={errorOf}
          skus={skus}
          hasTax={hasTax}
          currency={assortment.rules.currency}
          onChange={(next) => onChange(changed(assortment, card, next))}
          onDuplicate={() => duplicate(variants)}
          onRemove={() => {
            onChange(changed(assortment, card, []));
            say(t.removed, { undo: () => onChange(add(variants)) });
          }}
        />
      ))}
      <div class="row">
        {listed.length < products.length && <button onClick={() => setShown(shown + cardsAtOnce)}>{t.more}</button>}
        {!useFixed().item('skuId') && (
          <button onClick={() => append([{ number: 0, values: newProduct }])}>{t.add}</button>
        )}
      </div>
      <TaxField assortment={assortment} onChange={onChange} />
      {/* Below the fields, so that nothing moves while somebody types. */}
      <CellQuestions
        doubts={checked.doubts}
        rules={assortment.rules}
        onChange={(rules) => onChange({ ...assortment, rules })}
      />
      {checked.products.size > 0 && checked.errors.length === 0 && <Result checked={checked} />}
    </div>
  );
}
