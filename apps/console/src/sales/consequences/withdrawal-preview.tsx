import { formatMoney, orderNumber } from '@floodgate/client';
import type { JSX } from 'preact';
import { useFreshQuery } from '../../parts/use-query.js';
import { useLanguage } from '../../parts/values.js';
import './consequences.css';
import { useConsequenceTexts } from './consequences-texts.js';
import { Counting } from './counting.js';

const fates = ['refunded', 'partlyRefunded', 'kept', 'cancelled'] as const;

/** Which orders a withdrawal would refund now, and which not. */
export function WithdrawalPreview({ saleId }: { saleId: string }): JSX.Element {
  const t = useConsequenceTexts();
  const language = useLanguage();
  const { value, ...query } = useFreshQuery('previewWithdrawal', { path: { id: saleId } });
  if (!value) return query.error?.status === 404 ? <p>{t.noOrders}</p> : <Counting {...query} />;
  const groups = fates.map((fate) => ({ fate, ...value[fate] })).filter(({ count }) => count > 0);
  if (groups.length === 0) return <p>{t.noOrders}</p>;
  return (
    <>
      <ul class="fates">
        {groups.map(({ fate, count, refund, orderIds }) => (
          <li key={fate}>
            <b>{t.fates[fate](count, formatMoney(refund, language))}</b>
            <span>{t.reasons[fate]}</span>
            <small class="row">
              {orderIds.map((id) => (
                <span key={id}>{orderNumber(id)}</span>
              ))}
              {count > orderIds.length && '…'}
            </small>
          </li>
        ))}
      </ul>
      {value.refundByShop.amount > 0 && (
        <p class="notice warn">{t.byShop(formatMoney(value.refundByShop, language))}</p>
      )}
      <small>{t.asOfNow}</small>
    </>
  );
}
