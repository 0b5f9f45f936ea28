import { formatMoney } from '@floodgate/client';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { useLanguage } from '../../parts/values.js';
import { reviewOf } from '../../spreadsheet/columns/opened-file.js';
import { rowList } from '../../spreadsheet/columns/question.js';
import { blocks, type CellError, type Checked } from '../../spreadsheet/products/check.js';
import { productLayout } from '../../spreadsheet/products/product-columns.js';
import { useReviewTexts } from '../../spreadsheet/review/review-texts.js';
import { resultOf, type Assortment, type AssortmentChange } from './assortment.js';
import { CellQuestions } from './cell-questions.js';
import { useEditorTexts } from './editor-texts.js';
import { LimitField } from './limit-field.js';
import { ProductTable } from './product-table.js';
import { useQuestionTexts } from './question-texts.js';
import { TaxField } from './tax-field.js';
import type { CheckedRows } from './use-checked.js';

interface Props extends CheckedRows {
  assortment: Assortment;
  onChange: (change: AssortmentChange) => void;
}

/** The products, what is unclear or wrong in them, and what was left out. */
export function CheckStep({ assortment, rows, checked, onChange }: Props): JSX.Element {
  const t = useEditorTexts();
  const more = useReviewTexts();
  const places = useMemo(() => new Map(rows.map(({ number, place }) => [number, place])), [rows]);
  const placeOf = (row: number): string => places.get(row) ?? String(row);
  const shown = useMemo(() => {
    // A cell that waits for an answer is not wrong.
    const errors = checked.errors.filter(({ kind }) => kind !== 'asked');
    return { ...checked, errors: errors.map((error) => withPlace(error, placeOf)) };
  }, [checked]);
  const unpicked = assortment.file ? reviewOf(productLayout, assortment.file).leftOut.length : 0;
  return (
    <>
      <Result checked={checked} />
      {checked.isTooLong && (
        <p class="notice fault" role="alert">
          {t.tooLong}
        </p>
      )}
      <CellQuestions
        doubts={checked.doubts}
        rules={assortment.rules}
        placeOf={placeOf}
        onChange={(rules) => onChange({ ...assortment, rules })}
      />
      {checked.leftOut.length > 0 && <p class="notice">{t.leftOut(rowList(checked.leftOut.map(placeOf)))}</p>}
      {unpicked > 0 && <p class="notice">{more.leftOut(unpicked)}</p>}
      <div class="for-all">
        <TaxField assortment={assortment} onChange={onChange} />
        {assortment.file && <LimitField assortment={assortment} onChange={onChange} />}
      </div>
      <ProductTable assortment={assortment} rows={rows} onChange={onChange} checked={shown} />
    </>
  );
}

/** An error that names another row names it as the file does. */
const withPlace = (error: CellError, placeOf: (row: number) => string): CellError =>
  error.kind === 'repeated' || error.kind === 'same-title'
    ? { ...error, detail: placeOf(Number(error.detail)) }
    : error;

/** What will be sold, in one sentence. */
export function Result({ checked }: { checked: Checked }): JSX.Element {
  const t = useEditorTexts();
  const words = useQuestionTexts();
  const language = useLanguage();
  const errors = checked.errors.filter((error) => blocks(error) && error.kind !== 'asked').length;
  const isAsking = checked.errors.some(({ kind }) => kind === 'asked');
  const result = resultOf([...checked.products.values()]);
  const sentence = result
    ? words.result(
        result.products,
        result.variants,
        result.units,
        formatMoney(result.lowest, language),
        formatMoney(result.highest, language),
      )
    : t.noProducts;
  return (
    <p class="sum" role="status">
      <b>{isAsking ? words.open : sentence}</b> {errors > 0 && <span>{t.errors(errors)}</span>}
    </p>
  );
}
