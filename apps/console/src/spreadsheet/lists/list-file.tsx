import type { ComponentChildren, JSX } from 'preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import { ColumnsStep } from '../columns/columns-step.js';
import { useColumnTexts, type ColumnName } from '../columns/columns-texts.js';
import type { Layout } from '../columns/layout.js';
import { fieldRows, isSettled, openWorkbook, type FieldRow, type OpenedFile } from '../columns/opened-file.js';
import { rowList } from '../columns/question.js';
import { openFile } from '../open-file.js';
import { fileTypes, type Encoding, type FileError } from '../sheet.js';

export interface ChosenList<Field extends ColumnName> {
  layout: Layout<Field>;
  rowsMax: number;
  file: OpenedFile<Field> | null;
  setFile: (file: OpenedFile<Field> | null) => void;
  /** The rows to import. Null until there is a file, and every question about its columns is answered. */
  rows: readonly FieldRow<Field>[] | null;
  /** The rows that are left out, because their cells have moved. */
  shifted: readonly number[];
}

/** The state of a {@link ListFile}. */
export function useList<Field extends ColumnName>(layout: Layout<Field>, rowsMax: number): ChosenList<Field> {
  const [file, setFile] = useState<OpenedFile<Field> | null>(null);
  return useMemo(() => {
    const all = file && isSettled(layout, file) ? fieldRows(layout, file) : null;
    const shifted = all?.filter(({ isShifted }) => isShifted).map(({ number }) => number) ?? [];
    return { layout, rowsMax, file, setFile, shifted, rows: all?.filter(({ isShifted }) => !isShifted) ?? null };
  }, [file]);
}

interface Props<Field extends ColumnName> {
  list: ChosenList<Field>;
  /** Further questions about this kind of list. */
  children?: ComponentChildren;
}

/** Takes a file with a list, such as codes, and asks about its columns. */
export function ListFile<Field extends ColumnName>({ list, children }: Props<Field>): JSX.Element {
  const { layout, rowsMax, file, setFile, shifted } = list;
  const t = useColumnTexts();
  const [error, setError] = useState<FileError | null>(null);
  const [isReading, setReading] = useState(false);
  const input = useRef<HTMLInputElement>(null);
  const source = useRef<File | null>(null);
  const open = async (chosen: File | null | undefined, encoding?: Encoding): Promise<void> => {
    if (!chosen) return;
    source.current = chosen;
    setReading(true);
    if (!encoding) setFile(null);
    const headings = { fields: layout.fields, rules: layout.rules };
    const workbook = await openFile(chosen, { encoding, headings, rowsMax });
    if (source.current !== chosen) return;
    setReading(false);
    setError(typeof workbook === 'string' ? workbook : null);
    setFile(typeof workbook === 'string' ? null : openWorkbook(layout, chosen.name, workbook));
  };
  return (
    <div class="list-file">
      <div class="row">
        <button class={file ? '' : 'primary'} aria-busy={isReading} onClick={() => input.current?.click()}>
          {file ? t.chooseAnother : t.choose}
        </button>
        <span role="status">{isReading ? t.reading : file?.name}</span>
      </div>
      <input
        ref={input}
        type="file"
        hidden
        aria-label={t.choose}
        accept={fileTypes}
        onChange={({ currentTarget }) => {
          void open(currentTarget.files?.[0]);
          // The same file can be chosen again after somebody has changed it.
          currentTarget.value = '';
        }}
      />
      {error && (
        <p class="notice fault" role="alert">
          {error === 'too-many-rows' ? t.tooManyRows(rowsMax) : t.errors[error]}
        </p>
      )}
      {file && (
        <ColumnsStep
          layout={layout}
          file={file}
          onChange={setFile}
          onEncoding={(encoding) => void open(source.current, encoding)}
        >
          {children}
        </ColumnsStep>
      )}
      {shifted.length > 0 && <p class="notice warn">{t.shifted(rowList(shifted), shifted.length)}</p>}
    </div>
  );
}

interface SubmitProps<Field extends ColumnName> {
  list: ChosenList<Field>;
  /** The text of the button, which says what will be imported. */
  action: (rows: number) => string;
  isBusy?: boolean;
  onSend: () => void;
  onClose: () => void;
}

/** The buttons of a dialog with a {@link ListFile}. */
export function ListSubmit<Field extends ColumnName>({
  list,
  action,
  isBusy,
  onSend,
  onClose,
}: SubmitProps<Field>): JSX.Element {
  const t = useColumnTexts();
  const { file, rows } = list;
  return (
    <div class="row end">
      <button onClick={onClose}>{t.close}</button>
      {file && (
        <button class="primary" disabled={!rows?.length} aria-busy={isBusy} onClick={onSend}>
          {rows ? action(rows.length) : t.import}
        </button>
      )}
    </div>
  );
}
