import { orderNumber, type Refusal, type Schemas } from '@floodgate/client';
import { addressLines } from '@floodgate/contracts/address';
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { PageProps } from '../frame/page.js';
import { Empty } from '../parts/empty.js';
import { ErrorMessage } from '../parts/error-message.js';
import { useKeys } from '../parts/keys.js';
import { Time, useLanguage } from '../parts/values.js';
import { BuyerWithdrawalWarning } from './buyer-withdrawals.js';
import { collect, ordersOf } from './collect.js';
import { filtersIn } from './filter-query.js';
import { openWithdrawals, toPack, type Order } from './order.js';
import { HoldWarning } from './hold-warning.js';
import { useOrdersTexts } from './orders-texts.js';
import { sendersOf, type Senders } from './senders.js';
import { useBuyerWithdrawalTexts } from './buyer-withdrawal-texts.js';

/** More pages would keep the browser busy for minutes. */
const slipsMax = 1_000;

/** Packing slips, one page each: of the selected orders, or of all that match the filters. */
export function Slips({ me, place }: PageProps): JSX.Element {
  const t = useOrdersTexts();
  const [orders, setOrders] = useState<Order[] | null>(null);
  const [senders, setSenders] = useState<Senders>(new Map());
  const [error, setError] = useState<Refusal | null>(null);
  const [count, setCount] = useState(0);
  const [leftOut, setLeftOut] = useState(0);
  const { slips: withdrawn } = useBuyerWithdrawalTexts();
  const marked = orders?.filter((order) => openWithdrawals(order).length > 0).length ?? 0;
  const button = useRef<HTMLButtonElement>(null);
  const wanted = JSON.stringify([place.query['ids'], filtersIn(place.query)]);
  const load = async (): Promise<void> => {
    setError(null);
    const ids = place.query['ids']?.split(',');
    const found = await (ids ? ordersOf(ids) : collect(filtersIn(place.query), setCount, slipsMax));
    if (!found.ok) return setError(found);
    const withGoods = found.value.filter((order) => toPack(order).length > 0);
    const shops = await sendersOf(withGoods, me);
    if (!shops.ok) return setError(shops);
    setSenders(shops.value);
    setOrders(withGoods);
    setLeftOut(found.value.length - withGoods.length);
    // Enter prints.
    requestAnimationFrame(() => button.current?.focus());
  };
  useEffect(() => void load(), [wanted]);
  useKeys({ p: { does: t.keys.print, press: () => print() } });
  return (
    <>
      <div class="head no-print">
        <h1>{t.slips}</h1>
        {orders !== null && orders.length > 0 && (
          <button ref={button} class="primary" onClick={() => print()}>
            {t.printSlips(orders.length)}
          </button>
        )}
        <a class="button" href={place.link([], { ids: null })}>
          {t.back}
        </a>
      </div>
      <ErrorMessage error={error} onRetry={() => void load()} />
      {orders === null && !error && <p role="status">{t.collecting(count)}</p>}
      {leftOut > 0 && <p class="notice no-print">{t.noSlips(leftOut)}</p>}
      {marked > 0 && <p class="notice no-print">{withdrawn(marked)}</p>}
      {orders?.some(({ sale }) => !senders.get(sale.merchantId)?.address) && (
        <p class="notice no-print">{t.noSender}</p>
      )}
      {orders?.length === 0 && leftOut === 0 && <Empty>{t.none}</Empty>}
      <div class="slips">
        {orders?.map((order) => (
          <Slip key={order.id} order={order} sender={senders.get(order.sale.merchantId)} />
        ))}
      </div>
    </>
  );
}

/** What the packer needs: who sends it, where it goes, and what belongs into it. No prices, because it may be a present. */
function Slip({ order, sender }: { order: Order; sender: Schemas['Shop'] | undefined }): JSX.Element {
  const t = useOrdersTexts();
  const { recipient, reference, paidAt, sale, id } = order;
  const language = useLanguage();
  const lines = recipient ? addressLines(recipient, language) : [t.noRecipient];
  return (
    <section class="slip">
      <header>
        <b dir="auto">{sale.title}</b>
        <span>{t.slip}</span>
      </header>
      <HoldWarning order={order} />
      <BuyerWithdrawalWarning order={order} />
      {sender && (
        <p class="sender">
          <span>{t.sender}</span> <b dir="auto">{sender.name}</b>
          {sender.address && <span dir="auto">{sender.address.join(' · ')}</span>}
        </p>
      )}
      <address dir="auto">
        {lines.map((line, at) => (
          <span key={at} class={line === recipient?.name ? 'name' : undefined}>
            {line}
          </span>
        ))}
      </address>
      <dl>
        <dt>{t.orderNumber}</dt>
        <dd>{reference ?? id}</dd>
        <dt>{t.shortNumber}</dt>
        <dd>{orderNumber(id)}</dd>
        {recipient?.phone && <dt>{t.phone}</dt>}
        {recipient?.phone && <dd>{recipient.phone}</dd>}
        {paidAt && <dt>{t.paidAt}</dt>}
        {paidAt && (
          <dd>
            <Time iso={paidAt} />
          </dd>
        )}
      </dl>
      <table>
        <thead>
          <tr>
            <th>{t.quantity}</th>
            <th>{t.item}</th>
            <th>SKU</th>
            <th class="tick">{t.packedTick}</th>
          </tr>
        </thead>
        <tbody>
          {toPack(order).map(({ itemId, quantity, title, skuId }) => (
            <tr key={itemId}>
              <td class="quantity">{quantity}</td>
              <td dir="auto">{title}</td>
              <td>{skuId}</td>
              <td class="tick">☐</td>
            </tr>
          ))}
        </tbody>
      </table>
      {reference && <footer>{id}</footer>}
    </section>
  );
}
