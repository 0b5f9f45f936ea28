import { rowsAboveMax } from '@floodgate/contracts/tables';
import type { ComponentChildren, JSX } from 'preact';
import { Select } from '../../parts/field.js';
import { encodings, placeOf, shownText, type Encoding } from '../sheet.js';
import { ColumnRow, examplesOf, refocusColumn, type RowProps } from './column-row.js';
import { useColumnTexts, type ColumnName } from './columns-texts.js';
import { hasTable, isConfirmed, readingOf, sheetOf, withHeaderAt, withMeaning, withSheets } from './opened-file.js';
import { PickQuestion, Question, rowList } from './question.js';

const examplesShown = 3;

interface Props<Field extends ColumnName> extends Omit<RowProps<Field>, 'column' | 'children'> {
  /** Reads the file again; null if it is not here any more, for example after a reload. */
  onEncoding: ((encoding: Encoding) => void) | null;
  /** What stands below the first column with a field. */
  details?: Partial<Record<Field, ComponentChildren>>;
  /** Further questions about this kind of list. */
  children?: ComponentChildren;
}

/** Shows each column of a file with what it is taken for. Products, codes, audiences and couriers' files use it. */
export function ColumnsStep<Field extends ColumnName>(props: Props<Field>): JSX.Element {
  const { layout, file, details, children } = props;
  const t = useColumnTexts();
  const { columns, fields, missing } = readingOf(layout, file);
  const { rows, hints = [], sizes = [], sums = [] } = sheetOf(file);
  const above = rows.slice(0, Math.max(0, file.header.at)).map(({ number }) => number);
  const used = columns.filter(({ meaning }) => meaning !== 'unused');
  const detailsOf = (at: number): ComponentChildren => details?.[layout.fields.find((one) => fields[one] === at)!];
  return (
    <div class="columns-step">
      <TableQuestions {...props} />
      {hasTable(layout, file) && (
        <>
          {columns.length === 0 ? (
            <p class="notice warn">{t.noRows}</p>
          ) : (
            missing.map((field) => <MissingColumn {...props} key={field} field={field} />)
          )}
          {sizes.length > 0 && <p class="notice">{t.sizes(sizes, sums)}</p>}
          {used.length > 0 && (
            <section class="column-list">
              <h2>{t.used}</h2>
              <ul>
                {used.map((column) => (
                  <ColumnRow {...props} key={column.at} column={column}>
                    {detailsOf(column.at)}
                  </ColumnRow>
                ))}
              </ul>
            </section>
          )}
          {children}
          <Unused {...props} />
        </>
      )}
      {above.length > 0 && <small>{t.above(rowList(above), above.length)}</small>}
      {hints.length > 0 && <small>{t.hints(rowList(hints), hints.length)}</small>}
      <FileSettings {...props} />
      {hasTable(layout, file) && <Confirmation {...props} />}
    </div>
  );
}

/** Asks which column has a required field, because no heading says it. */
function MissingColumn<Field extends ColumnName>(props: Props<Field> & { field: Field }): JSX.Element {
  const { layout, file, field, onChange } = props;
  const t = useColumnTexts();
  const title = t.missing(t.meanings[field]);
  const choices = readingOf(layout, file)
    .columns.filter((column) => column.meaning === 'unused' && layout.mayHave?.(field, column))
    .map((column) => ({ value: column.at, text: column.head || t.column(column.at + 1), detail: examplesOf(column) }));
  if (choices.length === 0) return <p class="notice warn">{title}</p>;
  const choose = (at: number): void => {
    onChange(withMeaning(layout, file, at, field));
    refocusColumn(at);
  };
  return <Question about={field} title={title} choices={choices} answer={undefined} onAnswer={choose} />;
}

/** Asks which sheets and rows are the table, if the file does not show it. */
function TableQuestions<Field extends ColumnName>({ layout, file, onChange }: Props<Field>): JSX.Element {
  const t = useColumnTexts();
  const { lists } = readingOf(layout, file);
  const { header, workbook } = file;
  const { rows, hidden } = sheetOf(file);
  const isHidden = new Set(hidden);
  return (
    <>
      {lists.length > 0 && (
        <PickQuestion
          about="sheets"
          title={t.sheets}
          all={t.allSheets}
          choices={lists.map((at) => ({ value: at, text: workbook.sheets[at]!.name }))}
          picked={file.chosen ?? []}
          onPick={(chosen) => onChange(withSheets(layout, file, chosen))}
        />
      )}
      {header.firstRow && (
        <Question
          about="first-row"
          title={t.firstRow(rows[0]?.cells.filter(Boolean).join(', ').slice(0, 60) ?? '')}
          choices={[
            { value: true, text: t.isHeading },
            { value: false, text: t.isValue },
          ]}
          answer={header.firstRow === 'open' ? undefined : header.at >= 0}
          onAnswer={(isHeading) => onChange(withHeaderAt(file, isHeading ? 0 : -1))}
        />
      )}
      {hidden.length > 0 && hasTable(layout, file) && (
        <Question
          about="hidden"
          title={t.hidden(hidden.length)}
          hint={t.hiddenHint(rowList(rows.filter(({ number }) => isHidden.has(number)).map(placeOf)))}
          choices={[
            { value: true, text: t.leaveOut },
            { value: false, text: t.importToo },
          ]}
          answer={file.withoutHidden}
          onAnswer={(withoutHidden) => onChange({ ...file, withoutHidden })}
        />
      )}
    </>
  );
}

/** One checkbox confirms the guesses and everything that is ignored. It comes last, below all that it confirms. */
function Confirmation<Field extends ColumnName>({ layout, file, onChange }: Props<Field>): JSX.Element | null {
  const t = useColumnTexts();
  const { columns, doubts } = readingOf(layout, file);
  if (doubts.length === 0) return null;
  const guesses = columns.filter(({ meaning, state }) => state === 'guessed' && meaning !== 'unused').length;
  const text = t.confirm(guesses, doubts.length > guesses);
  const flagged = columns.filter(({ warning }) => warning).map(({ head, at }) => head || t.column(at + 1));
  const hint = flagged.length > 0 ? t.confirmFlagged(flagged) : t.confirmHint;
  return (
    <PickQuestion
      about="unused"
      title={t.confirmTitle}
      hint={doubts.length > guesses ? hint : undefined}
      all={text}
      choices={[{ value: 'yes', text }]}
      picked={isConfirmed(layout, file) ? ['yes'] : []}
      onPick={([yes]) => onChange({ ...file, confirmed: yes ? doubts : [] })}
    />
  );
}

/** The columns, notes and sheets that are not imported. Those that may matter come first. */
function Unused<Field extends ColumnName>(props: Props<Field>): JSX.Element | null {
  const t = useColumnTexts();
  const { columns, notes, otherSheets } = readingOf(props.layout, props.file);
  const unused = columns
    .filter(({ meaning }) => meaning === 'unused')
    .toSorted((a, b) => +!a.warning - +!b.warning || +!a.mayBe - +!b.mayBe);
  const texts = [
    ...notes.map((note, at) => [t.note(at + 1), note]),
    ...otherSheets.map(({ name, rows }) => [
      t.otherSheet(name),
      rows
        .slice(0, examplesShown)
        .map(({ cells }) => cells.map(shownText).join(' ').trim())
        .join(' · '),
    ]),
  ];
  if (unused.length + texts.length === 0) return null;
  return (
    <section class="column-list unused">
      <h2>{t.unused}</h2>
      <ul>
        {texts.map(([name, text]) => (
          <li key={name} class="column-note">
            <b>{name}</b> <samp>{text}</samp>
          </li>
        ))}
        {unused.map((column) => (
          <ColumnRow {...props} key={column.at} column={column} children={null} />
        ))}
      </ul>
    </section>
  );
}

/** Where the table is, for files that are unlike most others. */
function FileSettings<Field extends ColumnName>({ layout, file, onChange, onEncoding }: Props<Field>): JSX.Element {
  const t = useColumnTexts();
  const { workbook, header } = file;
  const { rows } = sheetOf(file);
  return (
    <div class="file-settings">
      {workbook.sheets.length > Math.max(1, readingOf(layout, file).lists.length) && !file.joined && (
        <Select
          label={t.sheet}
          options={workbook.sheets.map(({ name }, at) => [at, name])}
          value={file.sheet}
          onChoose={(at) => onChange(withSheets(layout, file, [at]))}
        />
      )}
      {!file.joined && (
        <Select
          label={t.headings}
          options={[
            [-1, t.noHeadings],
            ...rows.slice(0, rowsAboveMax).map(({ number }, at) => [at, t.row(number)] as const),
          ]}
          value={header.at}
          onChoose={(at) => onChange(withHeaderAt(file, at))}
        />
      )}
      {workbook.encoding && onEncoding && (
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
