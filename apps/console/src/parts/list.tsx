import type { ComponentChildren, JSX, TargetedMouseEvent } from 'preact';
import { useRef } from 'preact/hooks';
import { useKeys } from './keys.js';
import { usePartsTexts } from './parts-texts.js';

export interface Column<Row> {
  title: string;
  show: (row: Row) => ComponentChildren;
  /** Numbers and amounts stand on the right, with their digits below each other. */
  isNumber?: boolean;
}

interface Selection {
  chosen: ReadonlySet<string>;
  choose: (chosen: ReadonlySet<string>) => void;
}

interface Props<Row> {
  /** What the rows are, for screen readers. */
  title: string;
  /** The first column names the row, and opens it. `false` stands for a column that is not shown. */
  columns: readonly (Column<Row> | false)[];
  rows: readonly Row[];
  idOf: (row: Row) => string;
  /** The address that a row opens, such as `place.link([row.id])`. */
  linkOf?: (row: Row) => string;
  /** The id of the row that is open beside the list. */
  current?: string | undefined;
  selection?: Selection;
}

interface ListProps<Row> extends Omit<Props<Row>, 'rows'> {
  rows: readonly Row[] | null | undefined;
  /** Shown instead of a table without rows. */
  empty?: ComponentChildren;
}

/** A list that may be empty. Its rows are null while they load. */
export function List<Row>({ rows, empty, ...props }: ListProps<Row>): ComponentChildren {
  if (rows?.length === 0 && empty !== undefined) return empty;
  return rows && <Table rows={rows} {...props} />;
}

/** A table; on a phone, cards. `j` and `k` move, `x` selects, Enter opens. */
function Table<Row>({ title, rows, idOf, linkOf, current, selection, ...props }: Props<Row>): JSX.Element {
  const columns = props.columns.filter((column) => column !== false);
  const t = usePartsTexts();
  const body = useRef<HTMLTableSectionElement>(null);
  const lastChosen = useRef(0);
  /** @param isRange also selects the rows since the last click, as in a spreadsheet */
  const toggle = (index: number, isRange: boolean): void => {
    if (!selection || !rows[index]) return;
    const chosen = new Set(selection.chosen);
    const isOn = !chosen.has(idOf(rows[index]));
    const from = isRange ? lastChosen.current : index;
    for (const row of rows.slice(Math.min(from, index), Math.max(from, index) + 1))
      if (isOn) chosen.add(idOf(row));
      else chosen.delete(idOf(row));
    lastChosen.current = index;
    selection.choose(chosen);
  };
  useListKeys(body, selection ? (index) => toggle(index, false) : undefined);
  const isAllChosen = rows.length > 0 && rows.every((row) => selection?.chosen.has(idOf(row)));
  return (
    <table class="list" aria-label={title}>
      <thead>
        <tr>
          {selection && (
            <th class="select">
              <input
                type="checkbox"
                aria-label={t.selectAll}
                checked={isAllChosen}
                onChange={() => selection.choose(new Set(isAllChosen ? [] : rows.map(idOf)))}
              />
            </th>
          )}
          {columns.map((column) => (
            <th key={column.title} class={column.isNumber ? 'number' : ''}>
              {column.title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody ref={body}>
        {rows.map((row, index) => (
          <tr
            key={idOf(row)}
            tabIndex={-1}
            class={linkOf ? 'opens' : ''}
            aria-current={idOf(row) === current || undefined}
            onClick={openRow}
          >
            {selection && (
              <td class="select">
                <input
                  type="checkbox"
                  aria-label={t.select(idOf(row))}
                  checked={selection.chosen.has(idOf(row))}
                  onClick={(event) => toggle(index, event.shiftKey)}
                />
              </td>
            )}
            {columns.map((column, at) => (
              <td key={column.title} class={column.isNumber ? 'number' : ''} data-title={column.title}>
                {at === 0 && linkOf ? <Opener href={linkOf(row)}>{column.show(row)}</Opener> : column.show(row)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** The name of a row, as the link that opens it. */
const Opener = (props: { href: string; children: ComponentChildren }): JSX.Element => <a class="opener" {...props} />;

/** The whole row opens it, but not its own buttons, and not while somebody selects text to copy it. */
function openRow({ target, currentTarget }: TargetedMouseEvent<HTMLTableRowElement>): void {
  if ((target as Element).closest('a, button, input, label, summary') || String(getSelection())) return;
  currentTarget.querySelector<HTMLElement>('.opener')?.click();
}

/** Moves the focus without rendering the list again, so that long lists answer at once. */
function useListKeys(body: { current: HTMLTableSectionElement | null }, toggle?: (index: number) => void): void {
  const t = usePartsTexts();
  const at = (): number => [...(body.current?.rows ?? [])].findIndex((row) => row.contains(document.activeElement));
  const move = (by: number): void => {
    const all = body.current?.rows ?? [];
    const row = all[Math.min(Math.max(at() + by, 0), all.length - 1)];
    (row?.querySelector<HTMLElement>('.opener') ?? row)?.focus();
  };
  useKeys({
    j: { does: t.keyNext, press: () => move(1) },
    k: { does: t.keyPrevious, press: () => move(-1) },
    ...(toggle ? { x: { does: t.keySelect, press: () => toggle(at()) } } : {}),
  });
}
