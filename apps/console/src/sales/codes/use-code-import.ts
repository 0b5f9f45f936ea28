import type { Refusal, Schemas } from '@floodgate/client';
import { useState } from 'preact/hooks';
import { useAction } from '../../parts/action.js';
import type { ListTable } from '../../spreadsheet/lists/list-table.js';

/** The item that gets codes. */
export interface Voucher {
  saleId: string;
  item: Schemas['SaleItem'];
}

export interface CodeImport {
  isBusy: boolean;
  error: Refusal | null;
  /** Of the last import. Its lines are those that the merchant sees. */
  result: Schemas['CodeImport'] | null;
  /** Resolves to null if the request has failed. */
  send: (table: ListTable) => Promise<Schemas['CodeImport'] | null>;
}

/** Sends a table of codes. The same table can be sent again, because the platform skips duplicates. */
export function useCodeImport({ saleId, item }: Voucher): CodeImport {
  const { run, isBusy, error } = useAction();
  const [result, setResult] = useState<Schemas['CodeImport'] | null>(null);
  const send: CodeImport['send'] = async (table) => {
    if (isBusy) return null;
    const path = { id: saleId, itemId: item.id };
    const response = await run('importCodes', {
      path,
      body: table.body,
    });
    if (!response.ok) return null;
    setResult({
      ...response.value,
      errors: response.value.errors.map((one) => ({ ...one, line: table.rowOf(one.line) })),
    });
    return response.value;
  };
  return { isBusy, error, result, send };
}
