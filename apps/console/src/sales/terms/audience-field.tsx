import { accountLayout, accountsInValue, lineOfAccount } from '@floodgate/contracts/tables';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { Dialog } from '../../parts/confirm.js';
import { Field } from '../../parts/field.js';
import { linesIn } from '../../parts/typed.js';
import { rowList } from '../../spreadsheet/columns/question.js';
import { accountsIn, typedAccounts } from '../../spreadsheet/lists/accounts.js';
import { ListFile, ListSubmit, useList } from '../../spreadsheet/lists/list-file.js';
import { useAudienceTexts } from './audience-texts.js';
import { useFixed } from './fixed-fields.js';

/** The accounts are a part of the sale. The API takes longer lists as uploads. */
const rowsMax = 20_000;

interface Props {
  label: string;
  /** Shown while everybody can buy. */
  advice?: string;
  /** One account in each line. Null: everybody can buy. */
  value: string | null;
  error: string | undefined;
  onChange: (value: string | null) => void;
}

/** Who may buy: everybody, or accounts that are typed or come from a file. */
export function AudienceField({ label, advice, value, error, onChange }: Props): JSX.Element {
  const t = useAudienceTexts();
  const [isOpen, setOpen] = useState(false);
  const { accounts: listed, refused } = useMemo(() => typedAccounts(value ?? ''), [value]);
  const add = (accounts: readonly string[]): void => {
    const added = accounts.flatMap((account) => accountsInValue(account) ?? []).map(lineOfAccount);
    onChange([...new Set([...linesIn(value ?? '').map(({ text }) => text), ...added])].join('\n'));
    setOpen(false);
  };
  return (
    <div class="audience">
      <label class="check">
        <input
          type="checkbox"
          name="hasAudience"
          checked={value !== null}
          disabled={useFixed().isApproved}
          onChange={() => onChange(value === null ? '' : null)}
        />
        {label}
      </label>
      {value === null && advice && <p class="notice warn">{advice}</p>}
      {value !== null && (
        <>
          <Field
            label={t.accounts(listed.length)}
            hint={t.hint}
            error={error && refused.length > 0 ? `${t.check(rowList(refused), refused.length)} ${error}` : error}
          >
            <textarea
              name="audience"
              spellcheck={false}
              autoCorrect="off"
              value={value}
              onInput={({ currentTarget }) => onChange(currentTarget.value)}
            />
          </Field>
          <div class="row">
            <button onClick={() => setOpen(true)}>{t.import}</button>
          </div>
        </>
      )}
      {isOpen && <AccountsDialog onAdd={add} onClose={() => setOpen(false)} />}
    </div>
  );
}

function AccountsDialog({
  onAdd,
  onClose,
}: {
  onAdd: (accounts: readonly string[]) => void;
  onClose: () => void;
}): JSX.Element {
  const t = useAudienceTexts();
  const list = useList(accountLayout, rowsMax);
  const { accounts, refused } = useMemo(() => accountsIn(list.rows ?? []), [list.rows]);
  return (
    <Dialog title={t.title} style="with-file" onClose={onClose}>
      {!list.file && <p>{t.fileHint}</p>}
      <ListFile list={list} />
      {refused.length > 0 && <p class="notice warn">{t.refused(rowList(refused), refused.length)}</p>}
      <ListSubmit list={list} action={() => t.add(accounts.length)} onSend={() => onAdd(accounts)} onClose={onClose} />
    </Dialog>
  );
}
