import { invitationLayout } from '@floodgate/contracts/tables';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { Dialog } from '../parts/confirm.js';
import { DialogForm } from '../parts/dialog-form.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Field, Input, Select } from '../parts/field.js';
import { keysOf } from '../parts/keys-of.js';
import { countIn } from '../parts/typed.js';
import { rowList } from '../spreadsheet/columns/question.js';
import { ListFile, ListSubmit, useList } from '../spreadsheet/lists/list-file.js';
import type { AddProps } from './add-accounts.js';
import { fileCodes, newCodes, typedCodes, usesMax, type Invitation } from './members.js';
import { useMemberTexts } from './members-texts.js';
import { useAdding } from './use-adding.js';

/** The browser sends a thousand codes with each request. The API takes much larger files. */
const codesMax = 20_000;

interface Props extends AddProps {
  /** The platform keeps only hashes, so the page must show new codes. */
  onGenerated: (codes: Invitation[]) => void;
}

/** Adds invitation codes that are generated, typed, or come from a file. */
export function AddInvitations({ onGenerated, ...props }: Props): JSX.Element {
  const { saleId, effect, onClose } = props;
  const t = useMemberTexts();
  const { addCodes, isBusy, error } = useAdding(saleId);
  const [source, setSource] = useState<keyof typeof t.sources>('generated');
  const [form, setForm] = useState({ count: '100', uses: '1', typed: '' });
  const [wasTried, setTried] = useState(false);
  const [isFile, setFile] = useState(false);
  const count = countIn(form.count, codesMax);
  const uses = countIn(form.uses, usesMax);
  // A second attempt sends the same codes, because the first may have stored some.
  const generated = useMemo(() => newCodes(count ?? 0, uses ?? 1), [count, uses]);
  if (isFile) return <CodeFile {...props} />;
  const { entries, refused } =
    source === 'typed' ? typedCodes(form.typed, uses ?? 1) : { entries: generated, refused: [] };
  const typedError =
    refused.length > 0 ? t.wrongCodes(rowList(refused), refused.length) : entries.length === 0 ? t.noCode : null;
  const send = async (): Promise<void> => {
    setTried(true);
    if (uses === null || typedError !== null || !(await addCodes(entries))) return;
    onClose();
    if (source === 'generated') onGenerated(entries);
  };
  const counter = (name: 'count' | 'uses', value: number | null, max: number) => ({
    name,
    value: form[name],
    error: wasTried && value === null ? t.noNumber(max) : null,
    onText: (text: string) => setForm({ ...form, [name]: text }),
  });
  const sources = keysOf(t.sources).map((one) => [one, t.sources[one]] as const);
  return (
    <DialogForm
      title={t.addCodes}
      action={t.actions[source]}
      onSend={send}
      isBusy={isBusy}
      error={error}
      onClose={onClose}
    >
      {effect && <p>{effect}</p>}
      <Select label={t.source} name="source" options={sources} value={source} onChoose={setSource} />
      {source === 'generated' ? (
        <Input label={t.count} inputMode="numeric" {...counter('count', count, codesMax)} />
      ) : (
        <Field label={t.ownCodes} hint={t.ownCodesHint} error={wasTried ? typedError : null}>
          <textarea
            name="codes"
            spellcheck={false}
            autoCorrect="off"
            value={form.typed}
            onInput={({ currentTarget }) => setForm({ ...form, typed: currentTarget.value })}
          />
        </Field>
      )}
      <Input label={t.uses} hint={t.usesHint} inputMode="numeric" {...counter('uses', uses, usesMax)} />
      <div class="row">
        <button type="button" name="file" onClick={() => setFile(true)}>
          {t.importFile}
        </button>
      </div>
    </DialogForm>
  );
}

function CodeFile({ saleId, effect, onClose }: AddProps): JSX.Element {
  const t = useMemberTexts();
  const { addCodes, isBusy, error } = useAdding(saleId);
  const list = useList(invitationLayout, codesMax);
  const { entries, refused } = useMemo(() => fileCodes(list.rows ?? []), [list.rows]);
  const buyers = entries.reduce((sum, { uses }) => sum + uses, 0);
  const send = async (): Promise<void> => {
    if (!isBusy && (await addCodes(entries))) onClose();
  };
  return (
    <Dialog title={t.addCodes} style="with-file" onClose={onClose}>
      {effect && <p>{effect}</p>}
      {!list.file && <p>{t.codeFileHint(codesMax)}</p>}
      <ListFile list={list} />
      {refused.length > 0 && <p class="notice warn">{t.skippedCodes(rowList(refused), refused.length)}</p>}
      <ErrorMessage error={error} />
      <ListSubmit
        list={entries.length > 0 ? list : { ...list, rows: null }}
        action={() => t.addSomeCodes(entries.length, buyers)}
        onSend={() => void send()}
        isBusy={isBusy}
        onClose={onClose}
      />
    </Dialog>
  );
}
