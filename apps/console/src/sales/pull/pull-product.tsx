import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../../frame/api.js';
import { Confirm } from '../../parts/confirm.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { Input } from '../../parts/field.js';
import { useLoaded } from '../../parts/use-query.js';
import { Time } from '../../parts/values.js';
import { usePullTexts } from './pull-texts.js';

interface Props {
  sale: Schemas['Sale'];
  item: Schemas['SaleItem'];
}

/** Takes an item off sale or puts it back, alone or with the other variants of its product. */
export function PullProduct({ sale, item }: Props): JSX.Element {
  const t = usePullTexts();
  const [reason, setReason] = useState('');
  const [isWhole, setWhole] = useState(false);
  const { product = '', pulled } = item;
  const variants = product ? sale.items.filter((one) => one.product === product) : [item];
  const itemIds = (isWhole ? variants : [item]).map(({ id }) => id);
  const name = isWhole ? product : item.title;
  const request = { path: { id: sale.id }, body: { itemIds, reason } };
  return (
    <Confirm
      title={pulled ? t.restoreTitle(name) : t.pullTitle(name)}
      action={pulled ? t.restore : t.pull}
      onConfirm={(run) => (pulled ? run('restoreProducts', request) : run('pullProducts', { ...request, query: {} }))}
      done={pulled ? t.wasRestored(name) : t.wasPulled(name)}
    >
      <p>{pulled ? t.restoreHint : t.pullHint}</p>
      {variants.length > 1 && (
        <label class="check">
          <input type="checkbox" checked={isWhole} onChange={() => setWhole(!isWhole)} />
          <span>{t.allVariants(variants.length, product)}</span>
        </label>
      )}
      {!pulled && <Impact saleId={sale.id} itemIds={itemIds} />}
      <Input label={t.reason} hint={t.reasonHint} required maxLength={500} value={reason} onText={setReason} />
    </Confirm>
  );
}

function Impact({ saleId, itemIds }: { saleId: string; itemIds: string[] }): JSX.Element {
  const t = usePullTexts();
  const dryRun = { path: { id: saleId }, query: { dryRun: true }, body: { itemIds, reason: 'Preview' } };
  const { value, error, reload } = useLoaded(`pull ${itemIds.join()}`, () => call('pullProducts', dryRun));
  if (error) return <ErrorMessage error={error} onRetry={reload} />;
  if (!value) return <p role="status">{t.counting}</p>;
  return (
    <>
      <p>{t.unpaid(value.unpaidOrders)}</p>
      {value.waitingEntries > 0 && <p>{t.waiting(value.waitingEntries)}</p>}
      {value.soldUnits > 0 && <p>{t.sold(value.soldUnits)}</p>}
      <OtherSales sales={value.otherSales} />
    </>
  );
}

/** The links open in new tabs, so that the list stays at hand. */
function OtherSales({ sales }: { sales: Schemas['OtherSale'][] | undefined }): JSX.Element | null {
  const t = usePullTexts();
  if (!sales) return <p>{t.othersUnknown}</p>;
  if (sales.length === 0) return null;
  return (
    <>
      <p>
        <strong>{t.others}</strong>
      </p>
      <ul class="other-sales">
        {sales.map(({ id, title, opensAt, isArmed }) => (
          <li key={id}>
            <a href={`#/sales/${id}/${isArmed ? 'products' : 'edit'}`} target="_blank">
              {title}
            </a>{' '}
            · <Time iso={opensAt} />
          </li>
        ))}
      </ul>
    </>
  );
}
