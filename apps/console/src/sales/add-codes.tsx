import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { addressOf } from '../frame/place.js';
import { useAction } from '../parts/action.js';
import { Dialog } from '../parts/confirm.js';
import { Fault } from '../parts/fault.js';
import { PlatformText } from '../parts/platform-text.js';
import { ListFile, ListSubmit, useList } from '../spreadsheet/lists/list-file.js';
import { codeLayout } from '../spreadsheet/lists/list-layouts.js';
import { bodyOf, listTable } from '../spreadsheet/lists/list-table.js';
import { useOutlookTexts } from './outlook.texts.js';
import { useSalesTexts } from './sales.texts.js';

const shownMax = 8;
/** The browser holds the whole list. The command line sends files of any length. */
const rowsMax = 1_000_000;

interface Props {
  saleId: string;
  item: Schemas['SaleItem'];
  onClose: () => void;
}

/** Imports the codes of a voucher from a file. */
export function AddCodes({ saleId, item, onClose }: Props): JSX.Element {
  const t = useSalesTexts();
  const { run, isBusy, fault } = useAction();
  const list = useList(codeLayout, rowsMax);
  const [result, setResult] = useState<Schemas['CodeImport'] | null>(null);
  const hasPins = list.file?.header.columns.pin !== undefined;
  const send = async (): Promise<void> => {
    if (!list.rows || isBusy) return;
    const table = listTable(list.rows, hasPins ? ['code', 'pin'] : ['code']);
    const path = { id: saleId, itemId: item.id };
    const answer = await run('importCodes', { path, query: { pin: hasPins ? 'pin' : undefined }, body: bodyOf(table) });
    if (!answer.ok) return;
    setResult({ ...answer.value, errors: answer.value.errors.map((one) => ({ ...one, line: table.rowOf(one.line) })) });
    list.setFile(null);
  };
  return (
    <Dialog title={t.addCodesTitle(item.title)} style="with-file" onClose={onClose}>
      {!list.file && (result ? <Imported {...{ result, saleId }} /> : <p>{t.addCodesHint}</p>)}
      <ListFile list={list} />
      <Fault fault={fault} />
      <ListSubmit
        list={list}
        action={(count) => t.addCount(count, hasPins)}
        {...{ isBusy, onClose }}
        onSend={() => void send()}
      />
    </Dialog>
  );
}

function Imported({ result, saleId }: { result: Schemas['CodeImport']; saleId: string }): JSX.Element {
  const more = useOutlookTexts();
  const unnamed = result.invalid - Math.min(result.errors.length, shownMax);
  const t = useSalesTexts();
  return (
    <div class="notice imported" role="status">
      <p>{t.codesAdded(result.added, result.duplicates)}</p>
      {result.invalid > 0 && <p>{t.codesInvalid(result.invalid)}</p>}
      <ul>
        {result.errors.slice(0, shownMax).map(({ line, message }) => (
          <li key={line}>
            {t.line(line)} <PlatformText text={message} />
          </li>
        ))}
        {unnamed > 0 && <li>{more.moreRows(unnamed)}</li>}
        {result.places?.map((place) => (
          <li key={place.itemId}>
            {more.alreadyIn(place.codes, place.saleId === saleId)} {place.skuId && `(${place.skuId}) `}
            {place.saleId !== saleId && <a href={addressOf('sales', [place.saleId])}>{more.toSale}</a>}
          </li>
        ))}
        {result.ignored && <li>{more.ignored(result.ignored.join(more.comma))}</li>}
        {result.warnings?.map((warning) => (
          <li key={warning}>
            <PlatformText text={warning} />
          </li>
        ))}
      </ul>
    </div>
  );
}
