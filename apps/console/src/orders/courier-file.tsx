import type { Schemas } from '@floodgate/client';
import { courierLayout } from '@floodgate/contracts/tables';
import type { JSX } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { AreaPlace } from '../frame/place.js';
import { useAction } from '../parts/action.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Input } from '../parts/field.js';
import { ReasonText, uploadWarnings } from '../reasons/reason.js';
import { Question, rowList } from '../spreadsheet/columns/question.js';
import { courierRows, type CourierRows } from '../spreadsheet/lists/courier-rows.js';
import { ListFile, useList } from '../spreadsheet/lists/list-file.js';
import { listTable, type ListTable } from '../spreadsheet/lists/list-table.js';
import { useCourierTexts } from './courier-texts.js';
import { noteDone } from './parcels.js';
import { ResultTable, type ResultRow } from './results.js';
import { UndoBar } from './undo-bar.js';

type Moved = Schemas['ParcelsMoved'];
/** `orders`: the order in each line, as the merchant wrote it. */
type Table = ListTable & { orders: string[] };
type Outcomes = Omit<Moved, 'rows'> & { rows: ResultRow[]; isPreview: boolean };
interface Options {
  carrier: string;
  further: boolean;
  despiteHold: boolean;
}

const rowsMax = 100_000;

/** Ships the orders in a courier's file: first its questions, then a preview, then a result for each row. */
export function CourierFile({ place }: { place: AreaPlace }): JSX.Element {
  const t = useCourierTexts();
  const list = useList(courierLayout, rowsMax);
  const [options, setOptions] = useState<Options>({
    carrier: '',
    further: false,
    despiteHold: false,
  });
  const sorted = useMemo(() => list.file && list.rows && courierRows(list.file, list.rows), [list]);
  // The answer counts only for the rows that it was given for.
  const [choice, setChoice] = useState<{ sorted: CourierRows; isShipped: boolean } | null>(null);
  const shipsUntracked = choice?.sorted === sorted ? choice?.isShipped : undefined;
  const table = useMemo(() => {
    if (!sorted || (sorted.untracked.length > 0 && shipsUntracked === undefined)) return null;
    const rows = [...sorted.parcels, ...(shipsUntracked ? sorted.untracked : [])];
    return { ...listTable(rows, courierLayout.fields), orders: rows.map(({ values }) => String(values.order ?? '')) };
  }, [sorted, shipsUntracked]);
  const { moved, ship, isBusy, error } = useShipping(table, options);
  const [voided = [], untracked = []] = [sorted?.voided, sorted?.untracked].map((rows) =>
    rows?.map(({ number }) => number),
  );
  return (
    <>
      <div class="head">
        <h1>{t.title}</h1>
        <a class="button" href={place.link([])}>
          {t.back}
        </a>
      </div>
      <UndoBar />
      <div class="card courier">
        {!list.file && <p>{t.fileHint}</p>}
        <ListFile list={list}>
          {sorted && untracked.length > 0 && (
            <Question
              about="untracked"
              title={t.untracked(new Set(sorted.untracked.map(({ values }) => values.order)).size)}
              hint={t.untrackedHint(rowList(untracked), untracked.length)}
              choices={[
                { value: false, text: t.leaveOut },
                { value: true, text: t.shipAnyway },
              ]}
              answer={shipsUntracked}
              onAnswer={(isShipped) => setChoice({ sorted, isShipped })}
            />
          )}
          {voided.length > 0 && <p class="notice warn">{t.voided(rowList(voided), voided.length)}</p>}
        </ListFile>
        {list.file && <CourierOptions options={options} onChange={(next) => setOptions({ ...options, ...next })} />}
      </div>
      {table && <ErrorMessage error={error} />}
      {isBusy && <p role="status">{t.reading}</p>}
      {moved && !isBusy && <Outcome moved={moved} onShip={ship} />}
    </>
  );
}

/** Previews the table after each change. Only a preview of the present table and options is shown, so only that can be shipped. */
function useShipping(table: Table | null, options: Options) {
  const { run, isBusy, error } = useAction();
  const [moved, setMoved] = useState<(Outcomes & { table: Table; options: Options }) | null>(null);
  const requests = useRef(0);
  const send = async (isPreview: boolean): Promise<void> => {
    if (!table) return;
    const request = ++requests.current;
    const chosen = {
      further: options.further,
      carrier: options.carrier.trim() || undefined,
      despiteHold: options.despiteHold || undefined,
    };
    // The merchant has answered for the rows without a tracking number.
    const query = { step: 'shipped', rows: true, preview: isPreview, untracked: true, ...chosen } as const;
    const response = await run('moveParcels', { query, body: table.body });
    if (!response.ok) return;
    if (!isPreview) noteDone('shipped', response.value.rows ?? []);
    if (request === requests.current)
      setMoved({ ...response.value, rows: allRows(response.value, table), isPreview, table, options });
  };
  useEffect(() => void send(true), [table, options]);
  const isPresent = moved?.table === table && moved?.options === options;
  return { moved: isPresent ? moved : null, ship: () => void send(false), isBusy, error };
}

function CourierOptions({
  options,
  onChange,
}: {
  options: Options;
  onChange: (next: Partial<Options>) => void;
}): JSX.Element {
  const t = useCourierTexts();
  return (
    <>
      <Input
        label={t.carrier}
        hint={t.carrierHint}
        value={options.carrier}
        maxLength={100}
        onChange={({ currentTarget }) => onChange({ carrier: currentTarget.value })}
      />
      <label class="order-option">
        <input
          type="checkbox"
          checked={options.further}
          onChange={({ currentTarget }) => onChange({ further: currentTarget.checked })}
        />{' '}
        {t.further}
      </label>
      <label class="order-option">
        <input
          type="checkbox"
          checked={options.despiteHold}
          onChange={({ currentTarget }) => onChange({ despiteHold: currentTarget.checked })}
        />{' '}
        {t.despiteHold}
      </label>
    </>
  );
}

/** What would happen to each row, or what has happened. */
function Outcome({ moved, onShip }: { moved: Outcomes; onShip: () => void }): JSX.Element {
  const t = useCourierTexts();
  return (
    <section class="outcome" aria-live="polite">
      <div class="head">
        <h2>{moved.isPreview ? t.preview(moved.added) : t.shipped(moved.added)}</h2>
        {moved.isPreview && moved.added > 0 && (
          <button class="primary" onClick={onShip}>
            {t.ship(moved.added)}
          </button>
        )}
      </div>
      <p>
        {[moved.duplicates > 0 && t.before(moved.duplicates), moved.invalid > 0 && t.refused(moved.invalid)]
          .filter(Boolean)
          .join(' ')}
      </p>
      {uploadWarnings(moved).map((warning) => (
        <div key={warning.english} class="notice">
          <ReasonText {...warning} />
        </div>
      ))}
      <ResultTable rows={moved.rows} withLines isPreview={moved.isPreview} />
    </section>
  );
}

/** The result of each row of the file, also of those that name no order. */
function allRows({ rows = [], errors }: Moved, { rowOf, orders }: Table): ResultRow[] {
  const known = new Set(rows.map(({ line }) => line));
  const unread = errors
    .filter(({ line }) => !known.has(line))
    .map((error): ResultRow => ({ ...error, orderId: '', trackingNumber: null, result: 'refused' }));
  return [...rows, ...unread].map((row) => ({ ...row, line: rowOf(row.line), asWritten: orders[row.line - 1] ?? '' }));
}
