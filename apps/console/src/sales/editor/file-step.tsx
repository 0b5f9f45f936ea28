import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { useColumnTexts } from '../../spreadsheet/columns/columns-texts.js';
import { openFile } from '../../spreadsheet/open-file.js';
import { productHeadings } from '../../spreadsheet/products/product-columns.js';
import { fileTypes, type FileError, type Workbook } from '../../spreadsheet/sheet.js';
import { readTable } from '../../spreadsheet/text-file.js';
import { useEditorTexts } from './editor-texts.js';

interface Props {
  /** @param file null for pasted rows */
  onOpen: (name: string, workbook: Workbook, file: File | null) => void;
}

/** Takes a spreadsheet as a file, dropped or chosen, or as copied rows. */
export function FileStep({ onOpen }: Props): JSX.Element {
  const t = useEditorTexts();
  const words = useColumnTexts();
  const [reading, setReading] = useState<string | null>(null);
  const [error, setError] = useState<FileError | null>(null);
  const [isOver, setOver] = useState(false);
  const input = useRef<HTMLInputElement>(null);
  const open = async (file: File | undefined): Promise<void> => {
    if (!file) return;
    setError(null);
    setReading(file.name);
    const workbook = await openFile(file, { headings: productHeadings });
    setReading(null);
    if (typeof workbook === 'string') setError(workbook);
    else onOpen(file.name, workbook, file);
  };
  useEffect(() => {
    const paste = ({ clipboardData, target }: ClipboardEvent): void => {
      const text = clipboardData?.getData('text/plain') ?? '';
      if (!/[\t;]/.test(text) || (target as Element).closest?.('input, textarea')) return;
      onOpen(t.pasted, { sheets: [readTable(text, t.pasted, productHeadings)], encoding: null }, null);
    };
    document.addEventListener('paste', paste);
    return () => document.removeEventListener('paste', paste);
  }, [onOpen]);
  return (
    <div
      class={`drop ${isOver ? 'over' : ''}`}
      aria-busy={reading !== null}
      onDragOver={(event) => {
        event.preventDefault();
        setOver(true);
      }}
      onDragLeave={() => setOver(false)}
      onDrop={(event) => {
        event.preventDefault();
        setOver(false);
        void open(event.dataTransfer?.files[0]);
      }}
    >
      <SheetDrawing />
      <h2>{reading === null ? t.drop : t.reading(reading)}</h2>
      <p>{t.dropHint}</p>
      <button class="primary" onClick={() => input.current?.click()}>
        {t.choose}
      </button>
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
          {error === 'too-many-rows' ? t.tooLong : words.errors[error]}
        </p>
      )}
    </div>
  );
}

function SheetDrawing(): JSX.Element {
  return (
    <svg class="drawing" viewBox="0 0 96 72" aria-hidden="true">
      <rect x="1.5" y="1.5" width="93" height="69" rx="9" />
      <path d="M1.5 20h93M1.5 37h93M1.5 54h93M32 1.5v69M64 1.5v69" />
    </svg>
  );
}
