import { formatCount, formatMoney } from '@floodgate/client';
import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { useKeys } from '../../parts/keys.js';
import { say } from '../../parts/toast.js';
import { useLanguage } from '../../parts/values.js';
import { useColumnTexts } from '../../spreadsheet/columns/columns-texts.js';
import {
  blocks,
  productLimitOf,
  type CellError,
  type Checked,
  type Product,
} from '../../spreadsheet/products/check.js';
import { fields, type Field } from '../../spreadsheet/products/product-columns.js';
import { groupBy, type ProductRow } from '../../spreadsheet/products/product-rows.js';
import { shownText } from '../../spreadsheet/sheet.js';
import { taxRateText } from '../../spreadsheet/tax-rate.js';
import { useExtrasTexts } from '../products/extras-texts.js';
import { useFixed } from '../terms/fixed-fields.js';
import { withEdit, withNewRow, type Assortment, type AssortmentChange } from './assortment.js';
import { useEditorTexts } from './editor-texts.js';
import { useErrorTexts } from './error-texts.js';

/** So many rows are on the page at once, so that it answers quickly with thousands. */
const rowsPerPage = 50;
const always: readonly Field[] = ['skuId', 'title', 'price', 'quota'];

interface Props {
  assortment: Assortment;
  rows: readonly ProductRow[];
  checked: Checked;
  onChange: (change: AssortmentChange) => void;
}

/** The products with their errors. A cell with an error is a field; the others become fields when somebody opens their row. */
export function ProductTable(props: Props): JSX.Element {
  const { assortment, checked, onChange } = props;
  const t = useEditorTexts();
  const list = useShownRows(props);
  const { invalid, columns, openRows, open } = list;
  const table = useRef<HTMLTableElement>(null);
  const goNext = useNextError(table, checked.errors, list.show);
  useKeys({ n: { does: t.nextError, press: () => goNext() } });
  const remove = ({ number: row, place }: ProductRow): void => {
    onChange({ ...assortment, removed: [...assortment.removed, row] });
    const back = (newest: Assortment) => ({ ...newest, removed: newest.removed.filter((one) => one !== row) });
    say(t.removed(place ?? row), { undo: () => onChange(back) });
  };
  const add = (): void => {
    const next = withNewRow(assortment);
    open(next.rows.at(-1)!.number);
    list.showEnd();
    onChange(next);
  };
  return (
    <>
      <div class="row table-tools">
        {checked.errors.length > 0 && (
          <button class="primary" onClick={() => goNext()}>
            {t.nextError} <kbd>n</kbd>
          </button>
        )}
        {(checked.errors.length > 0 || list.onlyErrors) && (
          <label class="check">
            <input type="checkbox" checked={list.onlyErrors} onChange={list.toggleErrors} /> {t.onlyErrors}
          </label>
        )}
        <Pager {...list} />
      </div>
      <table class="list products" ref={table} aria-label={t.products}>
        <Heads columns={columns} />
        <tbody>
          {list.shown.map((row) => (
            <ProductLine
              key={row.number}
              row={row}
              columns={columns}
              product={checked.products.get(row.number)}
              errors={invalid.get(row.number) ?? none}
              edited={assortment.edits[row.number]}
              isOpen={openRows.has(row.number)}
              onOpen={() => open(row.number)}
              onEdit={(number, field, text) => onChange(withEdit(assortment, number, field, text))}
              onEnter={goNext}
              onRemove={() => remove(row)}
            />
          ))}
        </tbody>
      </table>
      <div class="row table-tools">{!useFixed().item('skuId') && <button onClick={add}>{t.addRow}</button>}</div>
    </>
  );
}

function Heads({ columns }: { columns: readonly Field[] }): JSX.Element {
  const t = useEditorTexts();
  const names = useFieldNames();
  return (
    <thead>
      <tr>
        <th>{t.row}</th>
        {columns.map((field) => (
          <th key={field} class={`is-${field}`}>
            {names[field]}
          </th>
        ))}
        <td />
      </tr>
    </thead>
  );
}

/** The rows of the present page of the table. */
function useShownRows({ assortment, rows, checked }: Props) {
  const { errors, leftOut } = checked;
  const invalid = useMemo(() => groupBy(errors, ({ row }) => row), [errors]);
  const [onlyErrors, setOnlyErrors] = useState(errors.some(blocks));
  const [openRows, setOpenRows] = useState<ReadonlySet<number>>(new Set());
  const [page, setPage] = useState(0);
  const own = useMemo(() => {
    const left = new Set(leftOut);
    return rows.filter(({ number }) => !left.has(number));
  }, [rows, leftOut]);
  // Rows that were corrected here stay, so that nothing disappears under somebody's hands.
  const listed = onlyErrors ? own.filter(({ number }) => invalid.has(number) || assortment.edits[number]) : own;
  const first = Math.min(page, Math.max(0, Math.ceil(listed.length / rowsPerPage) - 1)) * rowsPerPage;
  return {
    invalid,
    onlyErrors,
    openRows,
    first,
    setPage,
    count: listed.length,
    shown: listed.slice(first, first + rowsPerPage),
    columns: fields.filter(
      (field) =>
        always.includes(field) ||
        (field === 'taxRate' && assortment.rules.taxRate) ||
        own.some(({ values }) => values[field]),
    ),
    open: (row: number) => setOpenRows((last) => new Set([...last, row])),
    toggleErrors: () => setOnlyErrors(!onlyErrors),
    /** Goes to the page that has this row. */
    show: (row: number) => {
      const at = listed.findIndex(({ number }) => number === row);
      if (at >= 0) setPage(Math.floor(at / rowsPerPage));
    },
    showEnd: () => {
      setOnlyErrors(false);
      setPage(Math.floor(own.length / rowsPerPage));
    },
  };
}

const none: readonly CellError[] = [];

function useFieldNames(): Record<Field, string> {
  const { meanings, option } = useColumnTexts();
  return { ...meanings, option1: option(1), option2: option(2), option3: option(3) };
}

interface PagerProps {
  first: number;
  count: number;
  setPage: (page: number) => void;
}

function Pager({ first, count, setPage }: PagerProps): JSX.Element | null {
  const t = useEditorTexts();
  const page = first / rowsPerPage;
  if (count <= rowsPerPage) return null;
  return (
    <div class="row pager">
      <button aria-label={t.previousRows} disabled={page === 0} onClick={() => setPage(page - 1)}>
        ‹
      </button>
      <span>{t.rowsShown(first + 1, Math.min(count, first + rowsPerPage), count)}</span>
      <button aria-label={t.nextRows} disabled={first + rowsPerPage >= count} onClick={() => setPage(page + 1)}>
        ›
      </button>
    </div>
  );
}

const cellName = (row: number, field: Field): string => `${row} ${field}`;

/** Where a cell is in the reading order. */
const placeOf = (row: number, field: Field): number => row * fields.length + fields.indexOf(field);

/**
 * Moves the focus to the next cell with an error, also on another page of the table, and from the last one to the first.
 * @param show shows the page that has a row
 */
function useNextError(
  table: { current: HTMLTableElement | null },
  errors: readonly CellError[],
  show: (row: number) => void,
): (after?: string) => void {
  /** The cell that gets the focus as soon as its page is there. */
  const wanted = useRef<string | null>(null);
  const focus = (): void => {
    const cell = wanted.current && table.current?.querySelector<HTMLElement>(`[data-cell="${wanted.current}"]`);
    if (!cell) return;
    wanted.current = null;
    cell.focus({ preventScroll: true });
    cell.scrollIntoView({ block: 'center' });
  };
  useLayoutEffect(focus);
  return (after = (document.activeElement as HTMLElement | null)?.dataset['cell'] ?? '') => {
    const [row = '', field] = after.split(' ');
    const from = field ? placeOf(Number(row), field as Field) : -1;
    const sorted = errors.toSorted((a, b) => placeOf(a.row, a.field) - placeOf(b.row, b.field));
    const next = sorted.find((error) => placeOf(error.row, error.field) > from) ?? sorted[0];
    if (!next) return;
    wanted.current = cellName(next.row, next.field);
    focus();
    if (wanted.current) show(next.row);
  };
}

interface LineProps {
  row: ProductRow;
  columns: readonly Field[];
  product: Product | undefined;
  errors: readonly CellError[];
  edited: Partial<Record<Field, string>> | undefined;
  isOpen: boolean;
  onOpen: () => void;
  onEdit: (row: number, field: Field, text: string) => void;
  onEnter: (after: string) => void;
  onRemove: () => void;
}

function ProductLine({
  row,
  columns,
  product,
  errors,
  edited,
  isOpen,
  onOpen,
  onRemove,
  ...cell
}: LineProps): JSX.Element {
  const t = useEditorTexts();
  const names = useFieldNames();
  const language = useLanguage();
  const fixed = useFixed();
  const { yes } = useExtrasTexts();
  const place = row.place ?? row.number;
  const textOf = (field: Field): string => {
    if (product && (field === 'price' || field === 'listPrice'))
      return product[field] ? formatMoney(product[field], language) : '';
    if (product && (field === 'quota' || field === 'perAccount')) {
      const count = field === 'quota' ? product.quota : productLimitOf(product);
      return count === null ? '' : formatCount(count);
    }
    if (product && field === 'extra') return product.extra ? yes : '';
    if (product && field === 'taxRate') return taxRateText(product.taxRate);
    if (product?.imageUrl && field === 'imageUrl') return t.pictures(1 + (product.moreImageUrls?.length ?? 0));
    return shownText(row.values[field] ?? '');
  };
  return (
    <tr>
      <td class="place">
        {isOpen ? (
          place
        ) : (
          <button class="link" aria-label={t.editRow(place)} onClick={onOpen}>
            {place}
          </button>
        )}
      </td>
      {columns.map((field) => {
        const error = errors.find((one) => one.field === field);
        const isField = (isOpen && !fixed.item(field)) || error !== undefined || edited?.[field] !== undefined;
        return (
          <td key={field} class={`is-${field}`} data-title={names[field]} onClick={isField ? undefined : onOpen}>
            {isField ? <CellField row={row} field={field} error={error} {...cell} /> : <span>{textOf(field)}</span>}
          </td>
        );
      })}
      <td class="remove">
        {!fixed.item('skuId') && (
          <button class="link" aria-label={t.removeRow(place)} title={t.removeRow(place)} onClick={onRemove}>
            ×
          </button>
        )}
      </td>
    </tr>
  );
}

type CellProps = Pick<LineProps, 'row' | 'onEdit' | 'onEnter'> & { field: Field; error: CellError | undefined };

/** What was typed counts when somebody leaves the field, because each change checks the whole list. */
function CellField({ row, field, error, onEdit, onEnter }: CellProps): JSX.Element {
  const t = useEditorTexts();
  const names = useFieldNames();
  const words = useErrorTexts();
  const name = cellName(row.number, field);
  const value = shownText(row.values[field] ?? '');
  const commit = ({ currentTarget }: { currentTarget: HTMLInputElement }, isEntered = false): void => {
    // The merchant can confirm a number that the file leaves unclear.
    if (currentTarget.value !== value || (isEntered && error?.kind === 'shared'))
      onEdit(row.number, field, currentTarget.value);
  };
  return (
    <div class="cell">
      <input
        data-cell={name}
        aria-label={`${names[field]}, ${t.row} ${row.place ?? row.number}`}
        aria-invalid={error && blocks(error) ? true : undefined}
        aria-describedby={error && `fault-${name.replace(' ', '-')}`}
        defaultValue={value}
        onChange={commit}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || event.isComposing) return;
          event.preventDefault();
          commit(event, true);
          onEnter(name);
        }}
      />
      {error && (
        <small id={`fault-${name.replace(' ', '-')}`} class={blocks(error) ? 'fault' : 'hint'}>
          {words.cells[error.kind](error.detail ?? '')}
        </small>
      )}
    </div>
  );
}
