import { currencyDecimals } from '@floodgate/contracts/tables';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { Input, Options } from '../../parts/field.js';
import { useLanguage } from '../../parts/values.js';
import { ColumnsStep } from '../../spreadsheet/columns/columns-step.js';
import { hasColumns } from '../../spreadsheet/columns/opened-file.js';
import { Question } from '../../spreadsheet/columns/question.js';
import { productLayout } from '../../spreadsheet/products/product-columns.js';
import { shownText, type Encoding } from '../../spreadsheet/sheet.js';
import { currenciesOf, pricesOf, withFile, type Assortment, type ProductFile } from './assortment.js';
import { useEditorTexts } from './editor-texts.js';
import { FileQuestions } from './file-questions.js';
import { useQuestionTexts } from './question-texts.js';
import { lastCurrency } from './use-creation.js';

/** The currencies of most shops come first. */
const usualCurrencies = ['EUR', 'CNY', 'USD', 'GBP', 'CHF', 'JPY', 'HKD', 'PLN', 'SEK'];
const choicesMax = 3;

interface Props {
  assortment: Assortment;
  file: ProductFile;
  onChange: (assortment: Assortment) => void;
  /** Reads the file again; null if it is not here any more, for example after a reload. */
  onEncoding: ((encoding: Encoding) => void) | null;
}

/** The columns of a list of products, and what they do not say. */
export function ProductColumns(props: Props): JSX.Element {
  const { assortment, file, onChange, onEncoding } = props;
  const t = useEditorTexts();
  const { rules } = assortment;
  const { columns, questions } = file.header;
  const isAsked = (field: string): boolean => questions.some((one) => one.field === field && one.isOpen);
  return (
    <>
      <ColumnsStep
        layout={productLayout}
        file={file}
        onEncoding={onEncoding}
        onChange={(next) => onChange(withFile(assortment, next))}
      >
        {columns.price !== undefined && <CurrencyQuestion {...props} />}
        {hasColumns(productLayout, file) && (
          <FileQuestions file={file} onChange={(next) => onChange(withFile(assortment, next))} />
        )}
        {columns.quota === undefined && !isAsked('quota') && (
          <div class="file-settings">
            <Input
              label={t.unitsForAll}
              hint={t.unitsForAllHint}
              type="number"
              min="1"
              name="quota"
              value={rules.quota ?? ''}
              onText={(text) =>
                onChange({
                  ...assortment,
                  rules: { ...rules, quota: Number(text) >= 1 ? Math.floor(Number(text)) : null },
                })
              }
            />
          </div>
        )}
      </ColumnsStep>
      {columns.title !== undefined && columns.skuId === undefined && !isAsked('skuId') && (
        <p class="notice">{t.skuFromTitle}</p>
      )}
    </>
  );
}

/** Asks unless the file names exactly one currency. */
function CurrencyQuestion({ assortment, file, onChange }: Props): JSX.Element | null {
  const t = useQuestionTexts();
  const language = useLanguage();
  const named = useMemo(() => currenciesOf(file), [file]);
  const { currency } = assortment.rules;
  if (named.length === 1 && currency === named[0]) return null;
  const usual = [lastCurrency() ?? [], language === 'en' ? [] : 'CNY', usualCurrencies].flat(2);
  const offered = [...new Set(named.length > 0 ? named : usual)].slice(0, choicesMax);
  const names = new Intl.DisplayNames(language, { type: 'currency' });
  const choose = (next: string | null): void =>
    onChange({ ...assortment, rules: { ...assortment.rules, currency: next } });
  return (
    <Question
      about="currency"
      title={t.currency}
      hint={(named.length > 0 ? t.severalCurrencies : t.noCurrency)(shownText(pricesOf(file)[0] ?? ''))}
      choices={offered.map((value) => ({ value, text: names.of(value) ?? value, detail: value }))}
      answer={currency ?? undefined}
      onAnswer={choose}
    >
      <label>
        <b>{t.otherCurrency}</b>
        <CurrencySelect value={currency !== null && offered.includes(currency) ? null : currency} onChoose={choose} />
      </label>
    </Question>
  );
}

interface CurrencyProps {
  value: string | null;
  onChoose: (currency: string | null) => void;
}

export function CurrencySelect({ value, onChoose, ...field }: CurrencyProps): JSX.Element {
  const t = useEditorTexts();
  const others = [...currencyDecimals.keys()].filter((code) => !usualCurrencies.includes(code)).toSorted();
  return (
    <select {...field} value={value ?? ''} onChange={(event) => onChoose(event.currentTarget.value || null)}>
      <Options of={[['', t.chooseCurrency], ...[...usualCurrencies, ...others].map((code) => [code, code] as const)]} />
    </select>
  );
}
