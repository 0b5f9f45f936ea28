import { codeLayout } from '@floodgate/contracts/tables';
import type { JSX } from 'preact';
import { ErrorMessage } from '../../parts/error-message.js';
import { ListFile, ListSubmit, useList } from '../../spreadsheet/lists/list-file.js';
import { listTable } from '../../spreadsheet/lists/list-table.js';
import { useSalesTexts } from '../sales-texts.js';
import { ImportResult } from './import-result.js';
import { useCodeImport, type Voucher } from './use-code-import.js';

/** The browser holds the whole list. The command line sends much larger files. */
const rowsMax = 1_000_000;

/** Imports the codes of a voucher from a file. */
export function CodeFile({ onClose, ...voucher }: Voucher & { onClose: () => void }): JSX.Element {
  const t = useSalesTexts();
  const { send, isBusy, error, result } = useCodeImport(voucher);
  const list = useList(codeLayout, rowsMax);
  const hasPins = list.rows?.[0]?.values.pin !== undefined;
  const sendRows = async (): Promise<void> => {
    if (list.rows && (await send(listTable(list.rows, hasPins ? ['code', 'pin'] : ['code'])))) list.setFile(null);
  };
  return (
    <>
      {!list.file && (result ? <ImportResult result={result} saleId={voucher.saleId} /> : <p>{t.addCodesHint}</p>)}
      <ListFile list={list} />
      <ErrorMessage error={error} />
      <ListSubmit
        list={list}
        action={(count) => t.addCount(count, hasPins)}
        isBusy={isBusy}
        onClose={onClose}
        onSend={() => void sendRows()}
      />
    </>
  );
}
