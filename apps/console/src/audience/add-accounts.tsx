import { accountLayout, isWholeDomain } from '@floodgate/contracts/tables';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { Dialog } from '../parts/confirm.js';
import { DialogForm } from '../parts/dialog-form.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Field } from '../parts/field.js';
import { linesIn } from '../parts/typed.js';
import { rowList } from '../spreadsheet/columns/question.js';
import { accountsIn, typedAccounts } from '../spreadsheet/lists/accounts.js';
import { ListFile, ListSubmit, useList } from '../spreadsheet/lists/list-file.js';
import { useMemberTexts } from './members-texts.js';
import { useAdding } from './use-adding.js';

/** The browser holds the whole list. The API takes much larger files. */
const rowsMax = 200_000;

export interface AddProps {
  saleId: string;
  /** What adding changes besides the list, or what cannot be undone. */
  effect: string | null;
  onClose: () => void;
}

/** Adds accounts that are typed, or come from a file. */
export function AddAccounts(props: AddProps): JSX.Element {
  const { saleId, effect, onClose } = props;
  const t = useMemberTexts();
  const { addAccounts, isBusy, error } = useAdding(saleId);
  const [typed, setTyped] = useState('');
  const [wasTried, setTried] = useState(false);
  const [isFile, setFile] = useState(false);
  if (isFile) return <AccountFile {...props} />;
  const { accounts, refused } = typedAccounts(typed);
  const errorOf = (): string | null => {
    if (linesIn(typed).some(({ text }) => isWholeDomain(text))) return t.noDomains;
    if (refused.length > 0) return t.wrongAccounts(rowList(refused), refused.length);
    return accounts.length === 0 ? t.noAccount : null;
  };
  const send = async (): Promise<void> => {
    setTried(true);
    if (errorOf() === null && (await addAccounts(accounts))) onClose();
  };
  return (
    <DialogForm
      title={t.addAccounts}
      action={t.addAccounts}
      onSend={send}
      isBusy={isBusy}
      error={error}
      onClose={onClose}
    >
      {effect && <p>{effect}</p>}
      <Field label={t.accounts} hint={t.accountsHint} error={wasTried ? errorOf() : null}>
        <textarea
          name="accounts"
          spellcheck={false}
          autoCorrect="off"
          onInput={({ currentTarget }) => setTyped(currentTarget.value)}
        />
      </Field>
      <div class="row">
        <button type="button" name="file" onClick={() => setFile(true)}>
          {t.importFile}
        </button>
      </div>
    </DialogForm>
  );
}

function AccountFile({ saleId, effect, onClose }: AddProps): JSX.Element {
  const t = useMemberTexts();
  const { addAccounts, isBusy, error } = useAdding(saleId);
  const list = useList(accountLayout, rowsMax);
  const { accounts, refused } = useMemo(() => accountsIn(list.rows ?? []), [list.rows]);
  const send = async (): Promise<void> => {
    if (!isBusy && (await addAccounts(accounts))) onClose();
  };
  return (
    <Dialog title={t.addAccounts} style="with-file" onClose={onClose}>
      {effect && <p>{effect}</p>}
      {!list.file && <p>{t.accountFileHint(rowsMax)}</p>}
      <ListFile list={list} />
      {refused.length > 0 && <p class="notice warn">{t.skippedAccounts(rowList(refused), refused.length)}</p>}
      <ErrorMessage error={error} />
      <ListSubmit
        list={accounts.length > 0 ? list : { ...list, rows: null }}
        action={() => t.addSomeAccounts(accounts.length)}
        onSend={() => void send()}
        isBusy={isBusy}
        onClose={onClose}
      />
    </Dialog>
  );
}
