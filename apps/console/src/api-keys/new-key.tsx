import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useAction } from '../parts/action.js';
import { Dialog } from '../parts/confirm.js';
import { Input, Select } from '../parts/field.js';
import { Form, Submit, type Entered } from '../parts/form.js';
import { keysOf } from '../parts/keys-of.js';
import { usePartsTexts } from '../parts/parts-texts.js';
import { useApiKeyTexts } from './api-keys-texts.js';

type Created = Schemas['NewApiKey'];

/** 0: the key never expires. */
const lifetimesInDays = [0, 30, 90, 365];
const dayMs = 86_400_000;

/** Asks for the name, the rights and the lifetime of a key, and makes it. */
export function NewKey({
  onCreated,
  onClose,
}: {
  onCreated: (key: Created) => void;
  onClose: () => void;
}): JSX.Element {
  const t = useApiKeyTexts();
  const { cancel } = usePartsTexts();
  const { run, isBusy, error } = useAction();
  const [lacksRight, setLacksRight] = useState(false);
  const create = async ({ text, chosen }: Entered): Promise<void> => {
    const rights = chosen('rights', keysOf(t.rightNames));
    setLacksRight(rights.length === 0);
    if (rights.length === 0 || isBusy) return;
    const days = Number(text('days'));
    const expiresAt = days > 0 ? new Date(Date.now() + days * dayMs).toISOString() : null;
    const response = await run('createApiKey', { body: { name: text('name'), rights, expiresAt } });
    if (!response.ok) return;
    onClose();
    onCreated(response.value);
  };
  return (
    <Dialog title={t.newKey} onClose={onClose}>
      <Form class="key-form" onSend={create}>
        <Input label={t.name} hint={t.nameHint} name="name" required maxLength={100} autoComplete="off" />
        <Rights isInvalid={lacksRight} />
        <Select
          label={t.expires}
          name="days"
          options={lifetimesInDays.map((days) => [days, days === 0 ? t.never : t.inDays(days)])}
        />
        <Submit action={t.create} other={[cancel, onClose]} isBusy={isBusy} error={error} />
      </Form>
    </Dialog>
  );
}

function Rights({ isInvalid }: { isInvalid: boolean }): JSX.Element {
  const t = useApiKeyTexts();
  return (
    <fieldset>
      <legend>{t.rights}</legend>
      {keysOf(t.rightNames).map((right) => (
        <label key={right}>
          <input type="checkbox" name="rights" value={right} />
          <span>
            {t.rightNames[right]} <small>{t.rightHints[right]}</small>
          </span>
        </label>
      ))}
      {isInvalid && (
        <small class="fault" role="alert">
          {t.noRight}
        </small>
      )}
    </fieldset>
  );
}
