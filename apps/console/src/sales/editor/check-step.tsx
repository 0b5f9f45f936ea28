import { formatMoney } from '@floodgate/client';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { useLanguage } from '../../parts/values.js';
import { rowList } from '../../spreadsheet/columns/question.js';
import { blocks, type Checked } from '../../spreadsheet/products/check.js';
import { resultOf, type Assortment, type AssortmentChange } from './assortment.js';
import { CellQuestions } from './cell-questions.js';
import { useEditorTexts } from './editor.texts.js';
import { ProductTable } from './product-table.js';
import { useQuestionTexts } from './question.texts.js';
import { TaxField } from './tax-field.js';
import type { CheckedRows } from './use-checked.js';

interface Props extends CheckedRows {
  assortment: Assortment;
  onChange: (change: AssortmentChange) => void;
}

/** The products, what is unclear or wrong in them, and what was left out. */
export function CheckStep({ assortment, rows, checked, onChange }: Props): JSX.Element {
  const t = useEditorTexts();
  // A cell that waits for an answer is not wrong.
  const shown = useMemo(
    () => ({ ...checked, faults: checked.faults.filter(({ kind }) => kind !== 'asked') }),
    [checked],
  );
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
        onChange={(rules) => onChange({ ...assortment, rules })}
      />
      {checked.leftOut.length > 0 && <p class="notice">{t.leftOut(rowList(checked.leftOut))}</p>}
      <TaxField {...{ assortment, onChange }} />
      <ProductTable {...{ assortment, rows, onChange }} checked={shown} />
    </>
  );
}

/** What will be sold, in one sentence. */
export function Result({ checked }: { checked: Checked }): JSX.Element {
  const t = useEditorTexts();
  const words = useQuestionTexts();
  const language = useLanguage();
  const faults = checked.faults.filter((fault) => blocks(fault) && fault.kind !== 'asked').length;
  const isAsking = checked.faults.some(({ kind }) => kind === 'asked');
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
      <b>{isAsking ? words.open : sentence}</b> {faults > 0 && <span>{t.faults(faults)}</span>}
    </p>
  );
}
