import type { ComponentChildren, JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { Options, Select } from '../../parts/field.js';
import { ReviewQuestions, SheetQuestion } from '../review/review-questions.js';
import { useReviewTexts } from '../review/review-texts.js';
import { encodings, shownText, type Encoding } from '../sheet.js';
import { useColumnTexts, type ColumnName } from './columns-texts.js';
import { filledColumns, rowsAboveMax, type FilledColumn } from './header.js';
import type { Layout } from './layout.js';
import {
  hasColumns,
  isSheetChosen,
  missingFields,
  reviewOf,
  sheetOf,
  withColumn,
  withHeaderAt,
  withSheets,
  type OpenedFile,
} from './opened-file.js';
import { Question, rowList } from './question.js';

const rowsShown = 5;
const examplesShown = 3;

interface Props<Field extends ColumnName> {
  layout: Layout<Field>;
  file: OpenedFile<Field>;
  onChange: (file: OpenedFile<Field>) => void;
  /** Reads the file again; null if it is not here any more, for example after a reload. */
  onEncoding: ((encoding: Encoding) => void) | null;
  /** Further questions about this kind of list. */
  children?: ComponentChildren;
}

type PartProps<Field extends ColumnName> = Props<Field> & { columns: readonly FilledColumn[] };

/** Asks what the columns of a file mean, and shows its first rows. Products, codes, audiences and couriers' files use it. */
export function ColumnsStep<Field extends ColumnName>(props: Props<Field>): JSX.Element {
  const { layout, file, children } = props;
  const more = useReviewTexts();
  const t = useColumnTexts();
  const { header } = file;
  const sheet = sheetOf(file);
  const columns = useMemo(() => filledColumns(sheet, header.at), [sheet, header.at]);
  const isAsking = header.firstRow === 'open' || header.questions.some(({ isOpen }) => isOpen);
  const unused = reviewOf(layout, file).harmless;
  // The other questions depend on the sheets.
  const hasSheets = isSheetChosen(layout, file);
  const missing = isAsking ? [] : missingFields(layout, header);
  const above = sheet.rows.slice(0, Math.max(0, header.at)).map(({ number }) => number);
  return (
    <div class="columns-step">
      {sheet.known && <p class="notice">{t.recognised(sheet.known.shop)}</p>}
      <SheetQuestion {...props} />
      {hasSheets && sheet.sizes?.[0] && <p class="notice">{more.sizes(sheet.sizes)}</p>}
      {hasSheets && <Questions {...props} columns={columns} />}
      {hasSheets && hasColumns(layout, file) && <ReviewQuestions {...props} />}
      {hasSheets && children}
      <Preview {...props} columns={columns} />
      {missing.map((field) => (
        <p key={field} class="notice warn">
          {t.missing(t.contents[field])}
        </p>
      ))}
      {!isAsking && unused.length > 0 && (
        <small class="unused">{t.unused(unused.map(({ head, at }) => head || t.column(at + 1)))}</small>
      )}
      {above.length > 0 && <small>{t.above(rowList(above), above.length)}</small>}
      {sheet.hints?.[0] && <small>{more.hints(rowList(sheet.hints), sheet.hints.length)}</small>}
      <FileSettings {...props} />
    </div>
  );
}

function Questions<Field extends ColumnName>({ layout, file, columns, onChange }: PartProps<Field>): JSX.Element {
  const t = useColumnTexts();
  const { header } = file;
  const first = sheetOf(file).rows[0]?.cells.filter(Boolean).join(', ') ?? '';
  const choiceOf = ({ at, head, samples }: FilledColumn) => ({
    value: at,
    text: head || t.column(at + 1),
    detail: [...new Set(samples)].slice(0, examplesShown).join(' · '),
  });
  return (
    <>
      {header.firstRow && (
        <Question
          about="first-row"
          title={t.firstRow(first.slice(0, 60))}
          choices={[
            { value: true, text: t.isHeading },
            { value: false, text: t.isValue },
          ]}
          answer={header.firstRow === 'open' ? undefined : header.at >= 0}
          onAnswer={(isHeading) => onChange(withHeaderAt(layout, file, isHeading ? 0 : -1))}
        />
      )}
      {header.firstRow !== 'open' &&
        header.questions.map(({ field, cause, columns: offered, isOpen }) => (
          <Question<number | null>
            key={field}
            about={field}
            title={t.which(t.contents[field])}
            hint={t.causes[cause]}
            choices={[
              ...columns.filter(({ at }) => offered.includes(at) || at === header.columns[field]).map(choiceOf),
              ...(layout.rules[field].need === 'required' ? [] : [{ value: null, text: t.none }]),
            ]}
            answer={isOpen ? undefined : (header.columns[field] ?? null)}
            onAnswer={(column) => onChange(withColumn(layout, file, field, column))}
          />
        ))}
    </>
  );
}

function Preview<Field extends ColumnName>({ layout, file, columns, onChange }: PartProps<Field>): JSX.Element {
  const t = useColumnTexts();
  const { header } = file;
  const shown = sheetOf(file).rows.slice(header.at + 1, header.at + 1 + rowsShown);
  const fieldOf = (column: number) => layout.fields.find((field) => header.columns[field] === column);
  const choose = (column: number, name: string): void => {
    const before = fieldOf(column);
    const field = layout.fields.find((one) => one === name);
    if (field) onChange(withColumn(layout, file, field, column));
    else if (before) onChange(withColumn(layout, file, before, null));
  };
  if (columns.length === 0) return <p class="notice warn">{t.noRows}</p>;
  return (
    <div class="scroll" tabIndex={0} role="region" aria-label={t.preview}>
      <table class="preview">
        <thead>
          <tr>
            {columns.map(({ at, head }) => (
              <th key={at} class={fieldOf(at) ? 'used' : ''}>
                <select
                  aria-label={t.meaning(head || t.column(at + 1))}
                  value={fieldOf(at) ?? ''}
                  onChange={(event) => choose(at, event.currentTarget.value)}
                >
                  <option value="">{t.notUsed}</option>
                  <Options of={layout.fields.map((field) => [field, t.fields[field]])} />
                </select>
                <span>{head || t.column(at + 1)}</span>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shown.map(({ number, cells }) => (
            <tr key={number}>
              {columns.map(({ at }) => (
                <td key={at} class={fieldOf(at) ? 'used' : ''}>
                  {shownText(cells[at] ?? '')}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Where the table is, for files that are unlike most others. */
function FileSettings<Field extends ColumnName>({ layout, file, onChange, onEncoding }: Props<Field>): JSX.Element {
  const t = useColumnTexts();
  const { workbook, header } = file;
  const { rows, known } = sheetOf(file);
  return (
    <div class="file-settings">
      {workbook.sheets.length > Math.max(1, reviewOf(layout, file).lists.length) && !file.joined && (
        <Select
          label={t.sheet}
          options={workbook.sheets.map(({ name }, at) => [at, name])}
          value={file.sheet}
          onChoose={(at) => onChange(withSheets(layout, file, [at]))}
        />
      )}
      {!known && !file.joined && (
        <Select
          label={t.headings}
          options={[
            [-1, t.noHeadings],
            ...rows.slice(0, rowsAboveMax).map(({ number }, at) => [at, t.row(number)] as const),
          ]}
          value={header.at}
          onChoose={(at) => onChange(withHeaderAt(layout, file, at))}
        />
      )}
      {workbook.encoding && workbook.encoding !== 'utf-8' && onEncoding && (
        <Select
          label={t.encoding}
          hint={t.encodingHint}
          options={encodings.map((encoding) => [encoding, t.encodings[encoding]])}
          value={workbook.encoding}
          onChoose={onEncoding}
        />
      )}
    </div>
  );
}
