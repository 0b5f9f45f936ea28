import type { JSX } from 'preact';
import type { Layout } from '../columns/layout.js';
import { isIgnoring, reviewOf, sheetOf, withSheets, type OpenedFile } from '../columns/opened-file.js';
import { useColumnTexts } from '../columns/columns-texts.js';
import { PickQuestion, Question, rowList } from '../columns/question.js';
import { placeOf, shownText } from '../sheet.js';
import type { RowFilter } from './other-columns.js';
import { useReviewTexts } from './review-texts.js';
import type { RowGroup } from './row-groups.js';

const examplesShown = 3;

interface Props<Field extends string> {
  layout: Layout<Field>;
  file: OpenedFile<Field>;
  onChange: (file: OpenedFile<Field>) => void;
}

/** Asks which sheets count, if several have such a list. */
export function SheetQuestion<Field extends string>({ layout, file, onChange }: Props<Field>): JSX.Element | null {
  const t = useReviewTexts();
  const { lists } = reviewOf(layout, file);
  if (lists.length === 0) return null;
  return (
    <PickQuestion
      about="sheets"
      title={t.sheets}
      hint={t.sheetsHint}
      all={t.allSheets}
      choices={lists.map((at) => ({ value: at, text: file.workbook.sheets[at]!.name }))}
      picked={file.chosen ?? []}
      onPick={(chosen) => onChange(withSheets(layout, file, chosen))}
    />
  );
}

/** Asks about hidden rows, and about each column, note and sheet that the reader cannot use. */
export function ReviewQuestions<Field extends string>(props: Props<Field>): JSX.Element {
  const { layout, file, onChange } = props;
  const t = useReviewTexts();
  const { hidden, rows } = sheetOf(file);
  const isHidden = new Set(hidden);
  return (
    <>
      {hidden.length > 0 && (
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
      {reviewOf(layout, file).filters.map((filter) => (
        <FilterQuestion
          key={filter.column.at}
          filter={filter}
          onPick={(picked) => onChange({ ...file, picks: { ...file.picks, [filter.column.at]: picked } })}
        />
      ))}
      <UnusedQuestion {...props} />
    </>
  );
}

function FilterQuestion({ filter, onPick }: { filter: RowFilter; onPick: (keys: string[]) => void }): JSX.Element {
  const t = useReviewTexts();
  const words = useColumnTexts();
  const { column, groups, picked, isKnown } = filter;
  const names = new Map(Object.entries(t.groups));
  const nameOf = ({ key, text }: RowGroup): string => names.get(key) ?? (text || t.empty);
  return (
    <PickQuestion
      about="rows"
      title={t.rows(column.head || words.column(column.at + 1))}
      hint={isKnown ? t.knownHint : t.rowsHint}
      all={t.allRows}
      choices={groups.map((group) => ({ value: group.key, text: nameOf(group), detail: t.count(group.rows.length) }))}
      picked={picked}
      onPick={onPick}
    />
  );
}

function UnusedQuestion<Field extends string>({ layout, file, onChange }: Props<Field>): JSX.Element | null {
  const t = useReviewTexts();
  const words = useColumnTexts();
  const review = reviewOf(layout, file);
  if (review.ignorable.length === 0) return null;
  const facts = [
    ...review.unused.map(({ head, at, samples }) => ({ name: head || words.column(at + 1), values: samples })),
    ...review.notes.map((note, at) => ({ name: t.note(at + 1), values: [note] })),
    ...review.otherSheets.map(({ name, rows }) => ({
      name: t.sheet(name),
      values: rows.slice(0, examplesShown).map(({ cells }) => cells.map(shownText).join(' ').trim()),
    })),
  ];
  const answer = isIgnoring(file, review);
  return (
    <Question
      about="unused"
      title={t.unused}
      hint={answer === false ? t.correctHint : t.unusedHint}
      facts={facts.map(({ name, values }) => [name, [...new Set(values)].slice(0, examplesShown).join(' · ')])}
      choices={[
        { value: true, text: t.goOnWithout },
        { value: false, text: t.matters },
      ]}
      answer={answer}
      onAnswer={(isIgnored) => onChange({ ...file, ignored: isIgnored && review.ignorable })}
    />
  );
}
