import { orderNumber, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useAction } from '../../parts/action.js';
import { Dialog } from '../../parts/confirm.js';
import '../../parts/dialog-form.css';
import { Input, Select } from '../../parts/field.js';
import { Form, Submit, type Entered } from '../../parts/form.js';
import { usePartsTexts } from '../../parts/parts-texts.js';
import { say } from '../../parts/toast.js';
import { useFreshQuery } from '../../parts/use-query.js';
import { timeText, useLanguage } from '../../parts/values.js';
import { Counting } from '../../sales/consequences/counting.js';
import { useReach } from '../../sales/entrants/exclusion-choices.js';
import type { Order } from '../order.js';
import { useHouseholdTexts } from './household-texts.js';
import { sparedIn, SparedOrders } from './spared-orders.js';

type Scope = 'domain' | 'accounts';

interface Props {
  review: Schemas['HouseholdReview'];
  orders: Order[];
  onClose: () => void;
}

/** Settles a review, after showing who is refunded and where the units go. */
export function KeepOneDialog({ review, orders, onClose }: Props): JSX.Element {
  const t = useHouseholdTexts();
  const { cancel } = usePartsTexts();
  const { run, isBusy, error } = useAction();
  // A household that already has an order shouldn't get a second one by default.
  const [keepOrderId, setKept] = useState((review.orders.find(({ status }) => status !== 'held') ?? review).id);
  // No default, because a domain can belong to a reseller or to a university.
  const [scope, setScope] = useState<Scope | null>(null);
  const path = { id: review.id };
  const byAccounts = useFreshQuery('previewHouseholdSettlement', { path, query: { keepOrderId } });
  const shared = byAccounts.value?.sharedDomain;
  const domain = scope === 'domain' && shared ? shared : undefined;
  const byDomain = useFreshQuery('previewHouseholdSettlement', !!domain && { path, query: { keepOrderId, domain } });
  const { value: preview, ...query } = domain ? byDomain : byAccounts;
  const spared = preview?.spared ?? sparedIn(query.error);
  const reach = useReach(review.saleId, preview?.unpaidOrders);
  const settle = async (form: Entered): Promise<void> => {
    if (isBusy || !preview) return;
    const body = { version: review.version, keepOrderId, domain, reason: form.text('reason'), ...reach.fields };
    const response = await run('settleHouseholdReview', { path, body });
    if (!response.ok) return;
    say(response.value.state === 'pending' ? t.proposed : t.settled);
    onClose();
  };
  const nameOf = (id: string): string =>
    [orderNumber(id), orders.find((order) => order.id === id)?.accountId].filter(Boolean).join(' · ');
  return (
    <Dialog title={t.settle} onClose={onClose}>
      <Form class="dialog-form" onSend={settle}>
        <Select
          label={t.keep}
          options={review.orders.map(({ id }) => [id, nameOf(id)])}
          value={keepOrderId}
          onChoose={setKept}
        />
        {shared && <ScopeChoice domain={shared} scope={scope} onChoose={setScope} />}
        {reach.boxes}
        <Input label={t.reason} hint={t.reasonHint} name="reason" required maxLength={500} />
        <SparedOrders spared={spared} orders={orders} />
        {preview ? <Consequences {...preview} {...reach.fields} /> : spared.length === 0 && <Counting {...query} />}
        {preview ? (
          <Submit
            action={preview.needsApproval ? t.propose : t.refund(preview.refunds)}
            isDangerous
            other={[cancel, onClose]}
            isBusy={isBusy}
            error={error}
          />
        ) : (
          <div class="row end">
            <button type="button" onClick={onClose}>
              {cancel}
            </button>
          </div>
        )}
      </Form>
    </Dialog>
  );
}

interface ScopeProps {
  domain: string;
  scope: Scope | null;
  onChoose: (scope: Scope) => void;
}

function ScopeChoice({ domain, scope, onChoose }: ScopeProps): JSX.Element {
  const t = useHouseholdTexts();
  return (
    <fieldset>
      <legend>{t.exclude}</legend>
      {(['domain', 'accounts'] as const).map((value) => (
        <label key={value} class="tick">
          <input type="radio" name="scope" required checked={scope === value} onChange={() => onChoose(value)} />
          {value === 'domain' ? (
            t.domain(domain)
          ) : (
            <span>
              {t.accounts} <small>{t.accountsHint(domain)}</small>
            </span>
          )}
        </label>
      ))}
    </fieldset>
  );
}

function Consequences(preview: Schemas['HouseholdSettlementPreview'] & { cancelUnpaid: boolean }): JSX.Element {
  const { refunds, entries, unpaidOrders = 0, units, unitsWanted, reallocatesUntil, needsApproval } = preview;
  const remainingOrders = preview.remainingOrders - (preview.cancelUnpaid ? unpaidOrders : 0);
  const t = useHouseholdTexts();
  const language = useLanguage();
  return (
    <div class="consequence">
      <p>
        <b>{t.refunds(refunds)}</b> {t.explained} {entries > 0 && t.entries(entries)}{' '}
        {remainingOrders > 0 && t.remaining(remainingOrders)}
      </p>
      <p class={unitsWanted < units ? 'notice warn' : ''}>
        {reallocatesUntil ? t.wanted(unitsWanted, units, timeText(reallocatesUntil, language)) : t.tooLate}
      </p>
      {needsApproval && <p>{t.needsApproval}</p>}
    </div>
  );
}
