import type { JSX } from 'preact';
import { sheetOf } from '../../spreadsheet/columns/opened-file.js';
import { Question } from '../../spreadsheet/columns/question.js';
import { termsOf } from '../../spreadsheet/products/file-rows.js';
import type { ListReply } from '../../spreadsheet/products/option-lists.js';
import { replyTo } from '../../spreadsheet/products/price-terms.js';
import type { ProductFile } from './assortment.js';
import { useFileQuestionTexts } from './file-question-texts.js';

interface Props {
  file: ProductFile;
  onChange: (file: ProductFile) => void;
}

/** Asks about what changes all prices of a file, and about cells with several sizes. */
export function FileQuestions({ file, onChange }: Props): JSX.Element {
  const t = useFileQuestionTexts();
  const { prices, lists } = termsOf(file);
  const reply = (key: string, value: string): void => onChange({ ...file, replies: { ...file.replies, [key]: value } });
  const shop = sheetOf(file).known?.shop ?? '';
  return (
    <>
      {prices.doubts.map((doubt) => {
        const { title, yes, no } = t.prices[doubt.about];
        return (
          <Question
            key={doubt.key}
            about={doubt.about}
            title={title}
            hint={doubt.source ? t.says(doubt.source) : doubt.about === 'net' ? t.notInExport(shop) : undefined}
            choices={[
              { value: 'yes', text: yes },
              { value: 'no', text: no },
            ]}
            answer={replyTo(file, doubt)}
            onAnswer={(value) => reply(doubt.key, value)}
          />
        );
      })}
      {lists.map(({ kind, text, place, values, quota }) => (
        <Question<ListReply>
          key={kind}
          about="variants"
          title={t.variants(text, place)}
          hint={t.variantsHint}
          choices={[
            { value: 'each', text: t.several(values.length), detail: t.each(quota) },
            { value: 'typed', text: t.several(values.length), detail: t.typed },
            { value: 'one', text: t.one, detail: text },
          ]}
          answer={file.replies?.[kind] as ListReply | undefined}
          onAnswer={(value) => reply(kind, value)}
        />
      ))}
    </>
  );
}
