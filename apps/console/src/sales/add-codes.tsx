import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { useAction } from '../parts/action.js';
import { Dialog } from '../parts/confirm.js';
import { Fault } from '../parts/fault.js';
import { Submit } from '../parts/form.js';
import { openFile } from '../spreadsheet/open-file.js';
import type { FileFault, Sheet } from '../spreadsheet/sheet.js';
import { useFaultTexts } from './editor/fault.texts.js';
import { useSalesTexts } from './sales.texts.js';

const shownMax = 8;

/** The gateway opens no workbooks, so their first sheet is sent as CSV. */
const csvOf = ({ rows }: Sheet): Blob =>
  new Blob(
    rows.map(({ cells }) => `${cells.map((cell) => `"${String(cell).replaceAll('"', '""')}"`).join(',')}\n`),
    { type: 'text/csv' },
  );

/** Imports the codes of a voucher from a file. */
export function AddCodes({ saleId, item }: { saleId: string; item: Schemas['SaleItem'] }): JSX.Element {
  const t = useSalesTexts();
  const words = useFaultTexts();
  const { run, isBusy, fault } = useAction();
  const [isOpen, setOpen] = useState(false);
  const [unreadable, setUnreadable] = useState<FileFault | null>(null);
  const [result, setResult] = useState<Schemas['CodeImport'] | null>(null);
  const input = useRef<HTMLInputElement>(null);
  const send = async (file: File | undefined): Promise<void> => {
    if (!file) return;
    setResult(null);
    const isText = /\.(?:csv|tsv|txt)$/i.test(file.name);
    const book = isText ? null : await openFile(file);
    setUnreadable(typeof book === 'string' ? book : null);
    if (typeof book === 'string') return;
    const body = book ? csvOf(book.sheets[0]!) : new Blob([file], { type: 'text/csv' });
    const answer = await run('importCodes', { path: { id: saleId, itemId: item.id }, body });
    if (answer.ok) setResult(answer.value);
  };
  return (
    <>
      <button onClick={() => setOpen(true)}>{t.addCodes}</button>
      {isOpen && (
        <Dialog title={t.addCodesTitle(item.title)} onClose={() => setOpen(false)}>
          <p>{t.addCodesHint}</p>
          <Fault fault={fault} />
          {unreadable && <p class="notice fault">{words.files[unreadable]}</p>}
          {result && (
            <div class="notice" role="status">
              <p>{t.codesAdded(result.added, result.duplicates)}</p>
              {result.invalid > 0 && <p>{t.codesInvalid(result.invalid)}</p>}
              <ul>
                {result.errors.slice(0, shownMax).map(({ line, message }) => (
                  <li key={line}>
                    {t.line(line)} <span lang="en">{message}</span>
                  </li>
                ))}
              </ul>
            </div>
          )}
          <Submit action={t.chooseFile} isBusy={isBusy} onClick={() => input.current?.click()} />
          <input
            ref={input}
            type="file"
            hidden
            aria-label={t.chooseFile}
            onChange={({ currentTarget }) => {
              void send(currentTarget.files?.[0]);
              currentTarget.value = '';
            }}
          />
        </Dialog>
      )}
    </>
  );
}
