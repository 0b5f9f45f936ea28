import {
  formatDuration,
  formatMoney,
  refusalText,
  stateText,
  type Client,
  type Sale,
  type SaleView,
  type MyReservation,
} from '@floodgate/client';
import { useLater } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { useCountdown } from '../look/countdown.js';
import { Picture } from '../look/picture.js';
import { useWords } from '../texts/words.js';
import type { Purchase } from './use-purchase.js';

interface Props {
  reservation: MyReservation;
  sale: Sale;
  client: Client;
  view: SaleView;
  purchase: Purchase;
}

/** What the buyer has reserved, its state in words, and what to do next. */
export function ReservationCard(props: Props): JSX.Element {
  const { reservation, sale, client, purchase } = props;
  const refusal = purchase.refusalOf(reservation.id);
  const isNew = reservation.id === purchase.newest;
  const { state } = reservation;
  const { t, language } = useWords();
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (!isNew) return;
    heading.current?.focus({ preventScroll: true });
    heading.current?.scrollIntoView({ block: 'center', behavior: 'smooth' });
  }, [isNew]);
  const items = new Map(sale.items.map((item) => [item.id, item]));
  const isConfirming = reservation.payment === 'confirming';
  const asked = state === 'RELEASED' ? undefined : sale.recipient;
  const recipient = useLater(!!asked, () => import('../recipient/recipient-card.js'));
  const pickup = useLater(reservation.payment === 'at-pickup', () => import('../pickup/pickup-card.js'));
  return (
    <li class={`reservation card ${isConfirming ? 'confirming' : state.toLowerCase()}`}>
      <div role="status">
        <h3 ref={heading} tabIndex={-1}>
          {stateText(asShown(props), language)}
        </h3>
      </div>
      <ul class="held">
        {reservation.items.map(({ itemId, quantity }) => (
          <li key={itemId}>
            <Picture
              url={items.get(itemId)?.imageUrl}
              title={items.get(itemId)?.title ?? ''}
              base={client.url}
              isFirst
            />
            <span dir="auto">
              {quantity} × {items.get(itemId)?.title ?? itemId}
            </span>
          </li>
        ))}
      </ul>
      {asked && recipient && (
        <recipient.RecipientCard orderId={reservation.id} asked={asked} isPaid={!reservation.payBy} client={client} />
      )}
      <div class="due">
        {reservation.amount && (
          <p class="total">
            <small>{reservation.orderId && t.order(reservation.orderId.slice(-6))}</small>
            <strong>{reservation.amount.amount === 0 ? t.free : formatMoney(reservation.amount, language)}</strong>
          </p>
        )}
        {state === 'QUEUED' && reservation.ahead !== null && reservation.ahead > 0 && (
          <p>{t.ahead(reservation.ahead)}</p>
        )}
        {(state === 'QUEUED' || isConfirming) && (
          <span class="bar way unknown" aria-hidden="true">
            <span />
          </span>
        )}
        {pickup && state === 'ORDERED' && <pickup.PickupCard reservation={reservation} />}
        {state === 'ORDERED' && !isConfirming && <ToPay {...props} />}
        {(state === 'PAID' || state === 'FULFILLED') && <Next {...props} />}
        {refusal && (
          <p class="fault" role="alert">
            {refusalText(refusal, language)}
          </p>
        )}
      </div>
    </li>
  );
}

/** An order with vouchers and goods is FULFILLED as soon as it has its codes, so it is not called delivered. */
function asShown({ reservation, sale }: Props): MyReservation {
  const items = sale.items.filter(({ id }) => reservation.items.some(({ itemId }) => itemId === id));
  const isMixed = new Set(items.map(({ kind }) => kind)).size > 1;
  return reservation.state === 'FULFILLED' && isMixed ? { ...reservation, state: 'PAID' } : reservation;
}

/** What happens after the payment. */
function Next({ reservation, sale, client }: Props): JSX.Element {
  const { t } = useWords();
  const items = sale.items.filter(({ id }) => reservation.items.some(({ itemId }) => itemId === id));
  const notes = new Set(items.map(({ deliveryNote, kind }) => deliveryNote ?? (kind === 'goods' ? t.nextGoods : '')));
  const isVoucher = items.some(({ kind }) => kind === 'voucher');
  const codes = useLater(isVoucher && reservation.state === 'FULFILLED', () => import('./codes.js'));
  return (
    <>
      {[...notes].filter(Boolean).map((note) => (
        <p key={note} dir="auto">
          {note}
        </p>
      ))}
      {isVoucher && reservation.state === 'PAID' && <p>{t.nextVoucher}</p>}
      {codes && <codes.Codes orderId={reservation.id} client={client} />}
    </>
  );
}

/** The time left to pay, and the buttons. */
function ToPay({ reservation, sale, client, view, purchase }: Props): JSX.Element {
  const { t, time, language } = useWords();
  const { press, act, isPaidInShop } = purchase;
  const busy = view.busy && press?.of === reservation.id ? press.action : null;
  const isInDock = reservation.id === view.toPay?.id;
  const amount = reservation.amount ? formatMoney(reservation.amount, language) : '';
  const [isSure, setSure] = useState(false);
  const leftMs = useCountdown(client.clock, reservation.payBy ? Date.parse(reservation.payBy) : null);
  const isPickup = reservation.payment === 'at-pickup';
  const share = Math.min(1, (leftMs ?? 0) / (sale.paymentWindowSeconds * 1_000));
  return (
    <>
      {reservation.payBy && !isPickup && (
        <div class="pay-by">
          <span class="bar" aria-hidden="true">
            <span style={{ width: `${100 * share}%` }} />
          </span>
          <span>
            {t.payBy(time(reservation.payBy))}
            <b aria-hidden="true" title={t.payIn}>
              {leftMs === null ? '' : formatDuration(leftMs, language)}
            </b>
          </span>
        </div>
      )}
      {isSure ? (
        <div class="row">
          <span>{t.cancelHint}</span>
          <button onClick={() => setSure(false)}>{t.keep}</button>
          <button class="danger" aria-disabled={busy !== null} onClick={() => busy ?? act(reservation.id, 'cancel')}>
            {busy === 'cancel' ? t.cancelling : t.cancelSure}
          </button>
        </div>
      ) : (
        <div class="row">
          {!isPickup && (
            <button
              class={`primary pay ${isInDock ? 'in-dock' : ''}`}
              aria-disabled={busy !== null}
              onClick={() => busy ?? act(reservation.id, 'pay')}
            >
              {busy === 'pay' ? t.paying : isPaidInShop ? t.checkout : t.pay(amount)}
            </button>
          )}
          <button class="link" onClick={() => setSure(true)}>
            {t.cancel}
          </button>
        </div>
      )}
    </>
  );
}
