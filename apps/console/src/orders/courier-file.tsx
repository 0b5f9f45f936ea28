import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Place } from '../frame/place.js';
import { useAction } from '../parts/action.js';
import { Fault } from '../parts/fault.js';
import { Input } from '../parts/field.js';
import type { FileFault } from '../spreadsheet/sheet.js';
import { courierTable } from './courier-table.js';
import { useCourierTexts } from './courier.texts.js';
import { noteDone, type ParcelRow } from './parcels.js';
import { ResultTable } from './results.js';
import { UndoBar } from './undo-bar.js';

type Moved = Schemas['ParcelsMoved'];
type Outcomes = Moved & { isPreview: boolean };
interface Options {
  carrier: string;
  further: boolean;
}

/** Ships the orders in a courier's file: first a preview, then a result for each row. */
export function CourierFile({ place }: { place: Place }): JSX.Element {
  const t = useCourierTexts();
  const { run, isBusy, fault } = useAction();
  const [table, setTable] = useState<{ name: string; content: Blob } | null>(null);
  const [options, setOptions] = useState<Options>({ carrier: '', further: false });
  const [fileFault, setFileFault] = useState<FileFault | null>(null);
  const [moved, setMoved] = useState<Outcomes | null>(null);
  const send = async (content: Blob, isPreview: boolean, chosen: Options): Promise<void> => {
    const carrier = chosen.carrier.trim() || undefined;
    const query = { step: 'shipped', rows: true, preview: isPreview, further: chosen.further, carrier } as const;
    const answer = await run('moveParcels', { query, body: content });
    if (!answer.ok) return;
    setMoved({ ...answer.value, isPreview });
    if (!isPreview) noteDone('shipped', answer.value.rows ?? []);
  };
  const choose = async (file: File | undefined): Promise<void> => {
    if (!file) return;
    setMoved(null);
    const content = await courierTable(file);
    setFileFault(typeof content === 'string' ? content : null);
    if (typeof content === 'string') return;
    setTable({ name: file.name, content });
    await send(content, true, options);
  };
  const change = (next: Partial<Options>): void => {
    const chosen = { ...options, ...next };
    setOptions(chosen);
    if (table && moved?.isPreview) void send(table.content, true, chosen);
  };
  return (
    <>
      <div class="head">
        <h1>{t.title}</h1>
        <a class="button" href={place.link([])}>
          {t.back}
        </a>
      </div>
      <UndoBar />
      <CourierForm options={options} onFile={(file) => void choose(file)} onChange={change} />
      {fileFault && (
        <p class="notice fault" role="alert">
          {t.faults[fileFault]}
        </p>
      )}
      <Fault fault={fault} />
      {isBusy && <p role="status">{t.reading}</p>}
      {moved && table && !isBusy && <Outcome moved={moved} onShip={() => void send(table.content, false, options)} />}
    </>
  );
}

function CourierForm({
  options,
  onFile,
  onChange,
}: {
  options: Options;
  onFile: (file: File | undefined) => void;
  onChange: (next: Partial<Options>) => void;
}): JSX.Element {
  const t = useCourierTexts();
  return (
    <div class="card courier">
      <Input
        label={t.file}
        hint={t.fileHint}
        type="file"
        accept=".csv,.txt,.tsv,.xlsx,.xls,.ods,text/csv"
        onChange={({ currentTarget }) => onFile(currentTarget.files?.[0])}
      />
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
    </div>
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
      {moved.warnings?.map((warning) => (
        <p key={warning} class="notice">
          {warning}
        </p>
      ))}
      <ResultTable rows={allRows(moved)} withLines isPreview={moved.isPreview} />
    </section>
  );
}

/** Also the lines that could not be read, which have no order. */
function allRows({ rows = [], errors }: Moved): ParcelRow[] {
  const known = new Set(rows.map(({ line }) => line));
  const unread = errors.filter(({ line }) => !known.has(line));
  return [
    ...rows,
    ...unread.map(({ line, message }): ParcelRow => ({
      ...{ line, message, orderId: '', trackingNumber: null },
      result: 'refused',
    })),
  ];
}
