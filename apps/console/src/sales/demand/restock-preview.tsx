import { formatCount, formatMoney, isRaffle, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Amount, useLanguage } from '../../parts/values.js';
import { namesOf, type Names } from '../../result/item-names.js';
import { useRaffleTexts } from '../raffle/raffle-texts.js';
import { useDemandTexts } from './demand-texts.js';
import { timingOf } from './restock-timing.js';

export interface DryRun {
  body: Schemas['RestockRequest'];
  result: Schemas['Restock'];
}

interface Props {
  sale: Schemas['Sale'];
  dryRun: DryRun;
}

/** Who would get the new stock, and at what price, according to the server's dry run. */
export function RestockPreview({ sale, dryRun: { body, result } }: Props): JSX.Element {
  const t = useDemandTexts();
  const { addedUnits } = useRaffleTexts();
  const language = useLanguage();
  const outcome = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => outcome.current?.focus(), [result]);
  const preview = result.preview!;
  const { coverage, orderCount, items } = preview;
  const names = namesOf(sale.items);
  const listed = new Map(sale.items.map(({ id, price }) => [id, price.amount]));
  const added = new Map(body.items.map(({ itemId, quantity }) => [itemId, quantity]));
  const outcomes = { complete: t.winners(orderCount), truncated: t.truncated(orderCount), 'before-draw': t.beforeDraw };
  const timing = timingOf(sale);
  const forSale = coverage === 'complete' && !isRaffle(sale) ? t.onSale : t.available;
  const leftText = timing === 'waitlist' || timing === 'never' ? t.unclaimed : forSale;
  const isOld = (itemId: string, { amount }: Schemas['Money']): boolean => amount < listed.get(itemId)!;
  return (
    <>
      <p ref={outcome} class="restock-outcome" tabIndex={-1}>
        <b>{isRaffle(sale) ? addedUnits : sale.firstCome ? t.toFirstBuyers : outcomes[coverage]}</b> {t.timings[timing]}
      </p>
      {items.some(({ itemId, price }) => isOld(itemId, price)) && <p class="notice warn">{t.pricePending}</p>}
      <ul class="restock-list">
        {items.map(({ itemId, toQueue, left, price }) => (
          <li key={itemId}>
            <b class="restock-line">
              {names.get(itemId)?.name} <span>+{formatCount(added.get(itemId)!)}</span>
            </b>
            {toQueue.map((share) => (
              <div key={share.price.amount}>
                {t.toQueue(share.units, formatMoney(share.price, language))}{' '}
                {isOld(itemId, share.price) && <span class="chip bad">{t.oldPrice}</span>}
              </div>
            ))}
            {left > 0 && <div>{leftText(left, formatMoney(price, language))}</div>}
          </li>
        ))}
      </ul>
      {orderCount > 0 && <Orders preview={preview} names={names} />}
      {!isRaffle(sale) && !sale.firstCome && <small>{t.final}</small>}
    </>
  );
}

function Orders({ preview, names }: { preview: Schemas['RestockPreview']; names: Names }): JSX.Element {
  const t = useDemandTexts();
  const { orders, orderCount } = preview;
  return (
    <details>
      <summary>{t.who}</summary>
      <ul class="restock-list">
        {orders.map(({ rank, items, total }) => (
          <li key={rank}>
            <div class="restock-line">
              <b>{t.position(rank)}</b> <Amount value={total} />
            </div>
            {items.map(({ itemId, quantity }) => `${quantity} × ${names.get(itemId)?.name}`).join(', ')}
          </li>
        ))}
        {orderCount > orders.length && <li>{t.moreOrders(orderCount - orders.length)}</li>}
      </ul>
    </details>
  );
}
