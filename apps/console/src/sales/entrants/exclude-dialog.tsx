import type { Result, Schemas } from '@floodgate/client';
import { lineOfAccount } from '@floodgate/contracts/tables';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../../frame/api.js';
import { useAction } from '../../parts/action.js';
import { Dialog } from '../../parts/confirm.js';
import '../../parts/dialog-form.css';
import { ErrorMessage } from '../../parts/error-message.js';
import { Field, Input } from '../../parts/field.js';
import { Form, Submit } from '../../parts/form.js';
import { usePartsTexts } from '../../parts/parts-texts.js';
import { say } from '../../parts/toast.js';
import { useLoaded } from '../../parts/use-query.js';
import { rowList } from '../../spreadsheet/columns/question.js';
import { typedAccounts } from '../../spreadsheet/lists/accounts.js';
import { Choice } from '../terms/choice.js';
import { useEntrantsTexts } from './entrants-texts.js';
import { useReach } from './exclusion-choices.js';

/** These requests read all of a sale's entries. */
const patiently = { timeoutMs: 40_000 };
const examplesMax = 5;

interface Props {
  saleId: string;
  /** Without one, the merchant types whom to exclude. */
  group?: Schemas['EntrantGroup'];
  onClose: () => void;
}

/** Asks whom to exclude, and then previews it. A network can't be excluded, so its accounts become a list that the merchant edits. */
export function ExcludeDialog({ saleId, group, onClose }: Props): JSX.Element {
  const t = useEntrantsTexts();
  const { cancel } = usePartsTexts();
  const [kind, setKind] = useState(group?.kind === 'network' ? 'accounts' : 'domain');
  const [domain, setDomain] = useState(group?.kind === 'domain' ? group.name : '');
  const [typed, setTyped] = useState<string | null>(null);
  const [step, setStep] = useState<'form' | 'refused' | 'preview'>(domain === '' ? 'form' : 'preview');
  const isPreview = step === 'preview';
  const members = useLoaded(group ? `members ${saleId} ${group.name}` : null, () =>
    call('getEntrantGroup', { path: { id: saleId }, query: { name: group!.name } }, patiently),
  );
  const found = members.value?.accountIds ?? [];
  const accounts = typed ?? found.map(lineOfAccount).join('\n');
  const { accounts: accountIds, refused } = typedAccounts(accounts);
  const isDomain = kind === 'domain';
  const isUnreadable = !isDomain && refused.length > 0;
  return (
    <Dialog
      title={isPreview ? t.titles.exclude(isDomain ? domain : t.accounts(accountIds.length)) : t.excludeBuyers}
      onClose={onClose}
    >
      {isPreview ? (
        <Preview
          saleId={saleId}
          target={isDomain ? { domain } : { accountIds }}
          examples={isDomain && domain === group?.name ? found.slice(0, examplesMax) : []}
          onBack={() => setStep('form')}
          onClose={onClose}
        />
      ) : (
        <Form class="dialog-form" onSend={() => setStep(isUnreadable ? 'refused' : 'preview')}>
          {group?.kind === 'network' ? (
            <p class="notice warn">{t.sharedNetwork}</p>
          ) : (
            <Choice name="kind" label={t.excludeBy} options={t.kinds} value={kind} onChoose={setKind} />
          )}
          {isDomain ? (
            <Input
              label={t.domain}
              hint={t.domainHint}
              name="domain"
              required
              autocapitalize="off"
              autoCorrect="off"
              value={domain}
              onText={setDomain}
            />
          ) : (
            <Field
              label={t.accountList}
              hint={members.isLoading ? t.counting : t.accountsHint}
              error={step === 'refused' && isUnreadable ? t.wrongAccounts(rowList(refused), refused.length) : null}
            >
              <textarea
                rows={8}
                required
                value={accounts}
                onInput={({ currentTarget }) => setTyped(currentTarget.value)}
              />
            </Field>
          )}
          <ErrorMessage error={members.error} onRetry={members.reload} />
          <Submit action={t.preview} other={[cancel, onClose]} />
        </Form>
      )}
    </Dialog>
  );
}

interface PreviewProps extends Omit<Props, 'group'> {
  target: Schemas['ExclusionTarget'];
  examples: string[];
  onBack: () => void;
}

function Preview({ saleId, target, examples, onBack, onClose }: PreviewProps): JSX.Element {
  const t = useEntrantsTexts();
  const { goBack } = usePartsTexts();
  const { run, isBusy, error } = useAction();
  const [reason, setReason] = useState('');
  const path = { id: saleId };
  const read = (): Promise<Result<Schemas['ExclusionPreview']>> =>
    call('previewExclusion', { path, body: target }, patiently);
  const preview = useLoaded(JSON.stringify([saleId, target]), read);
  const reach = useReach(saleId, preview.value?.unpaidOrders);
  if (!preview.value || preview.isLoading || preview.error)
    return (
      <div class="dialog-form">
        {preview.error ? <ErrorMessage error={preview.error} /> : <p role="status">{t.counting}</p>}
        <div class="row end">
          <button onClick={onBack}>{goBack}</button>
        </div>
      </div>
    );
  const { entries, totalEntries, orders, unpaidOrders = 0, needsApproval } = preview.value;
  const kept = orders - (reach.fields.cancelUnpaid ? unpaidOrders : 0);
  const exclude = async (): Promise<void> => {
    const created = await run('createExclusion', { path, body: { ...target, reason, ...reach.fields } });
    if (!created.ok) return;
    say(t.states[created.value.state]);
    onClose();
  };
  return (
    <Form class="dialog-form" onSend={() => isBusy || exclude()}>
      <p>
        <b>{t.matches(entries, totalEntries)}</b> {t.effect}
      </p>
      {examples.length > 0 && (
        <p class="when">
          {t.examples} {examples.join(', ')}
        </p>
      )}
      {reach.boxes}
      {kept > 0 && <p class="notice warn">{t.keepsOrders(kept)}</p>}
      <p>
        {needsApproval && t.needsApproval} {t.afterDraw}
      </p>
      <ReasonField value={reason} onText={setReason} />
      <Submit
        action={needsApproval ? t.request : t.exclude}
        isDangerous={!needsApproval}
        isBusy={isBusy}
        error={error}
        other={[goBack, onBack]}
      />
    </Form>
  );
}

export function ReasonField(props: { value: string; onText: (text: string) => void }): JSX.Element {
  const t = useEntrantsTexts();
  return <Input label={t.reason} hint={t.reasonHint} name="reason" required maxLength={500} {...props} />;
}
