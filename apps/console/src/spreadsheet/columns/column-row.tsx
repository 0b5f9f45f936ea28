import type { ComponentChildren, JSX } from 'preact';
import { Options } from '../../parts/field.js';
import { useColumnTexts, type ColumnName } from './columns-texts.js';
import type { Layout } from './layout.js';
import type { Column, Meaning } from './column.js';
import { withMeaning, type OpenedFile } from './opened-file.js';
import { PickQuestion, Question } from './question.js';

const valuesShown = 3;

export interface RowProps<Field extends ColumnName> {
  layout: Layout<Field>;
  file: OpenedFile<Field>;
  column: Column<Field>;
  onChange: (file: OpenedFile<Field>) => void;
  /** A second way to take a column for a field, such as a price without VAT. */
  alias?: {
    of: Field;
    text: string;
    isOn: boolean;
    set: (file: OpenedFile<Field>, isOn: boolean) => OpenedFile<Field>;
  };
  children?: ComponentChildren;
}

export const examplesOf = ({ samples }: Column<string>): string =>
  [...new Set(samples)].slice(0, valuesShown).join(' · ').slice(0, 200);

/** A row that moves to the other list loses the focus. If another field has it by then, somebody is typing there. */
export function refocusColumn(at: number): void {
  requestAnimationFrame(() => {
    if (document.activeElement === document.body)
      document.querySelector<HTMLElement>(`[data-column="${at}"] select`)?.focus();
  });
}

/** A column: its heading, some of its values, and what it is taken for. */
export function ColumnRow<Field extends ColumnName>(props: RowProps<Field>): JSX.Element {
  const { layout, file, column, alias, onChange, children } = props;
  const { at, meaning, state, mayBe, warning, groups, picked = [] } = column;
  const t = useColumnTexts();
  const name = column.head || t.column(at + 1);
  const offered = (Object.keys(t.meanings) as Meaning<Field>[])
    .filter((one) => one === 'rows' || one === 'unused' || layout.fields.includes(one))
    .flatMap((one) => [
      [one, t.meanings[one]] as const,
      ...(one === alias?.of ? [['alias', alias.text] as const] : []),
    ]);
  const shown = alias?.isOn && meaning === alias.of && state !== 'open' ? 'alias' : meaning;
  const choose = (value: string): void => {
    const next = withMeaning(layout, file, at, value === 'alias' ? alias!.of : (value as Meaning<Field>));
    onChange(alias && [value, shown].includes('alias') ? alias.set(next, value === 'alias') : next);
    refocusColumn(at);
  };
  const names = new Map(Object.entries(t.groups));
  const doubt = warning ? t.warnings[warning].label : mayBe && t.mayBe(t.meanings[mayBe]);
  return (
    <li class={`column-row ${warning ? 'is-flagged' : ''}`} data-column={at}>
      <div>
        <samp class="heading">{name}</samp>
        {meaning === 'unused'
          ? doubt && state !== 'chosen' && <span class="chip warn">{doubt}</span>
          : state === 'guessed' && <span class="chip warn">{t.guessed}</span>}
        <samp class="values">{examplesOf(column)}</samp>
      </div>
      <select aria-label={t.meaning(name)} value={shown} onChange={(event) => choose(event.currentTarget.value)}>
        <Options of={offered} />
      </select>
      {warning && <p>{t.warnings[warning].advice}</p>}
      {state === 'open' && !groups && (
        <Question
          about={meaning}
          title={t.isIt(t.meanings[meaning])}
          choices={[
            { value: meaning, text: t.yes },
            { value: 'unused', text: t.no },
          ]}
          answer={undefined}
          onAnswer={choose}
        />
      )}
      {groups && (
        <PickQuestion
          about="rows"
          title={t.rows}
          all={t.allRows}
          choices={groups.map(({ key, text, rows }) => ({
            value: key,
            text: names.get(key) ?? (text || t.empty),
            detail: t.count(rows.length),
          }))}
          picked={picked}
          onPick={(keys) => onChange({ ...file, picks: { ...file.picks, [at]: keys } })}
        />
      )}
      {children}
    </li>
  );
}
