import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useAction } from '../../parts/action.js';
import { DialogForm, isRefused } from '../../parts/dialog-form.js';
import { Input } from '../../parts/field.js';
import type { Entered } from '../../parts/form.js';
import { keysOf } from '../../parts/keys-of.js';
import { say } from '../../parts/toast.js';
import type { FormProps } from '../connection-list.js';
import { nameFault, targetOf, urlIn, type Faults } from '../connection.js';
import { useConnectionTexts } from '../connections.texts.js';
import { useWebhookTexts } from './webhooks.texts.js';

/** Adds or edits a webhook. */
export function WebhookForm({
  merchantId,
  saved,
  taken,
  onSecret,
  onClose,
}: FormProps<Schemas['Webhook']>): JSX.Element {
  const [t, common] = [useWebhookTexts(), useConnectionTexts()];
  const { run, isBusy, fault, forget } = useAction();
  const [faults, setFaults] = useState<Faults<'name' | 'url' | 'types'>>({});
  const save = async ({ text, chosen }: Entered): Promise<void> => {
    const [name, url] = [saved?.name ?? text('name').trim(), urlIn(text('url').trim())];
    const types = text('all') ? null : chosen('types', keysOf(t.types));
    const found: typeof faults = {
      name: saved ? null : nameFault(name, taken),
      url: url === null ? 'url' : null,
      types: types?.length === 0 ? 'types' : null,
    };
    forget();
    setFaults(found);
    if (url === null || Object.values(found).some(Boolean)) return;
    const answer = await run('saveWebhook', { ...targetOf({ name, merchantId }), body: { url, types } });
    if (!answer.ok) return setFaults({ url: isRefused(answer, 'url') ? 'unreachable' : null });
    const { secret, warnings } = answer.value;
    onClose();
    if (secret) onSecret({ name, secret });
    else say(saved ? common.saved(name) : common.savedEarlier(name));
    if (warnings?.length) say(t.blockedPort);
  };
  const faultOf = (field: keyof typeof faults) => faults[field] && common.faults[faults[field]];
  return (
    <DialogForm
      title={saved ? common.editTitle(saved.name) : t.add}
      action={saved ? common.save : t.add}
      fault={faults.url ? null : fault}
      onSend={save}
      {...{ isBusy, onClose }}
    >
      {!saved && (
        <Input label={common.name} hint={t.nameHint} name="name" autoCapitalize="off" fault={faultOf('name')} />
      )}
      <Input
        label={t.url}
        hint={t.urlHint}
        name="url"
        inputMode="url"
        defaultValue={saved?.url}
        fault={faultOf('url')}
      />
      <Types saved={saved?.types ?? null} fault={faultOf('types')} />
    </DialogForm>
  );
}

function Types({ saved, fault }: { saved: readonly string[] | null; fault: string | null | undefined }): JSX.Element {
  const t = useWebhookTexts();
  const [isAll, setAll] = useState(saved === null);
  return (
    <fieldset class="event-types">
      <legend>{t.events}</legend>
      <label class="tick">
        <input type="checkbox" name="all" checked={isAll} onChange={() => setAll(!isAll)} />
        {t.sendAll}
      </label>
      {!isAll &&
        keysOf(t.types).map((type) => (
          <label key={type} class="tick">
            <input type="checkbox" name="types" value={type} defaultChecked={saved?.includes(type)} />
            {t.types[type]}
          </label>
        ))}
      {fault && (
        <small class="fault" role="alert">
          {fault}
        </small>
      )}
    </fieldset>
  );
}
