import type { JSX } from 'preact';
import { Question } from '../../spreadsheet/columns/question.js';
import type { Checked } from '../../spreadsheet/products/check.js';
import { lacksTaxRate, termsOf } from '../../spreadsheet/products/file-rows.js';
import type { ListReply } from '../../spreadsheet/products/option-lists.js';
import { replyTo } from '../../spreadsheet/products/price-terms.js';
import type { ProductFile } from '../../spreadsheet/products/product-layout.js';
import { isPositive, textOf } from '../../spreadsheet/products/product-rows.js';
import { withFile, type Assortment } from './assortment.js';
import { usePriceText } from './check-step.js';
import { useQuestionTexts } from './question-texts.js';

const titlesShown = 3;

interface Props {
  assortment: Assortment;
  file: ProductFile;
  onChange: (assortment: Assortment) => void;
}

export const withReply = (file: ProductFile, key: string, value: string): ProductFile => ({
  ...file,
  replies: { ...file.replies, [key]: value },
});

/** Asks about what changes all prices of a file. Whether they include VAT is always shown, with a final price. */
export function PriceQuestions({ assortment, file, checked, onChange }: Props & { checked: Checked }): JSX.Element[] {
  const t = useQuestionTexts();
  const { rules } = assortment;
  const priceText = usePriceText(rules.currency !== null);
  const { prices, rows } = termsOf(file);
  const example = rows.find(
    ({ number, values }) => checked.products.has(number) && !assortment.edits[number] && !isPositive(values.salePrice),
  );
  const final =
    example && t.finalPrice(textOf(example.values.price), priceText(checked.products.get(example.number)!.price));
  return prices.doubts.map((doubt) => {
    const { title, yes, no } = t.prices[doubt.about];
    const isNet = doubt === prices.net;
    const answer = replyTo(file, doubt);
    const choices = [
      { value: 'yes', text: yes },
      { value: 'no', text: no },
    ];
    const reply = (value: string, next = assortment): void =>
      onChange(withFile(next, withReply(file, doubt.key, value)));
    return (
      <Question
        key={doubt.key}
        about={doubt.about}
        title={title}
        hint={[doubt.source && t.says(doubt.source), isNet && answer && final].filter(Boolean).join(' ')}
        choices={isNet ? choices.toReversed() : choices}
        answer={answer}
        isOpen={isNet && lacksTaxRate(file, rules.taxRate)}
        onAnswer={reply}
      >
        {isNet && answer !== 'no' && (
          <label>
            <b>{t.rate}</b>
            <input
              name="taxRate"
              inputMode="decimal"
              value={rules.taxRate}
              onInput={({ currentTarget }) =>
                reply('yes', { ...assortment, rules: { ...rules, taxRate: currentTarget.value } })
              }
            />
          </label>
        )}
      </Question>
    );
  });
}

/** Asks about cells with several sizes. */
export function ListQuestions({ assortment, file, onChange }: Props): JSX.Element[] {
  const t = useQuestionTexts();
  return termsOf(file).lists.map(({ kind, text, place, values, quota }) => (
    <Question<ListReply>
      key={kind}
      about="variants"
      title={t.variants(text, place)}
      hint={t.variantsHint}
      choices={[
        ...(quota ? [{ value: 'share' as const, text: t.share(quota), detail: t.shareHint }] : []),
        { value: 'each', text: t.each(quota), detail: t.several(values.length) },
        { value: 'typed', text: t.typed, detail: t.typedHint },
        { value: 'one', text: t.one, detail: text },
      ]}
      answer={file.replies?.[kind] as ListReply | undefined}
      onAnswer={(value) => onChange(withFile(assortment, withReply(file, kind, value)))}
    />
  ));
}

/** Asks for the units of the items whose stock the file does not count. */
export function UnitsQuestion({ assortment, file, onChange }: Props): JSX.Element | null {
  const t = useQuestionTexts();
  const { rules } = assortment;
  const titles = [...new Set(termsOf(file).uncounted.map(({ values }) => textOf(values.title)))];
  if (titles.length === 0) return null;
  const rest = titles.length > titlesShown ? [t.more(titles.length - titlesShown)] : [];
  const set = (quota: number | null, reply: string): void =>
    onChange({ ...assortment, file: withReply(file, 'units', reply), rules: { ...rules, quota } });
  return (
    <Question
      about="units"
      title={t.uncounted}
      hint={t.uncountedHint([...titles.slice(0, titlesShown), ...rest].join(', '))}
      choices={[{ value: 'typed', text: t.typed, detail: t.typedHint }]}
      answer={rules.quota === null ? file.replies?.['units'] || undefined : 'same'}
      onAnswer={(reply) => set(null, reply)}
    >
      <label>
        <b>{t.unitsOfEach}</b>
        <input
          type="number"
          min="1"
          name="quota"
          value={rules.quota ?? ''}
          onInput={({ currentTarget: { valueAsNumber } }) =>
            set(valueAsNumber >= 1 ? Math.floor(valueAsNumber) : null, '')
          }
        />
      </label>
    </Question>
  );
}
