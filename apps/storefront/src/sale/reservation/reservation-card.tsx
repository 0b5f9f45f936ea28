import {
  formatDuration,
  formatMoney,
  orderNumber,
  orderTitle,
  refusalText,
  type Client,
  type OrderFacts,
  type OrderRecipient,
  type OrderStatus,
  type PurchaseAttempt,
  type Sale,
  type SaleView,
  type MyReservation,
} from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { useCountdown } from '../../look/countdown.js';
import { Picture } from '../../look/picture.js';
import { showAtOnce } from '../../look/show-at-once.js';
import { ChargeLines } from '../../money/money-lines.js';
import { fitsPayBar, payLabel } from '../../checkout/pay-button.js';
import { payingLabel, PaymentWait } from '../../checkout/payment-wait.js';
import { ProviderLink } from '../../checkout/provider-link.js';
import { OrderedUnits } from './ordered-units.js';
import { PickupCard } from '../../pickup/pickup-card.js';
import { ReceiptButton } from '../../receipt/receipt-button.js';
import { useShownOrder } from '../../recipient/before-paying.js';
import { RecipientCard } from '../../recipient/recipient-card.js';
import { isBinding } from '../../terms/binding.js';
import { TermsLinks } from '../../terms/terms-links.js';
import { useWords } from '../../texts/words.js';
import { Codes } from './codes.js';
import { reservationTax } from '../incl-tax.js';
import { OrderState } from './order-state.js';
import { lacksRecipient, useOrderFacts } from './use-order-facts.js';
import type { Purchase } from '../request/use-purchase.js';
import { useReservationCardTexts } from './reservation-card-texts.js';
import { useDeparture, useReturn } from './reservation-return.js';

/** An older order may have got its recipient on another device. */
const justMadeMs = 10_000;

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
  const attempt = attemptOn(props);
  const refusal = attempt?.refusal;
  const isNew = reservation.id === purchase.newest;
  const { state } = reservation;
  const t = useReservationCardTexts();
  const { language } = useWords();
  const heading = useHeading(isNew);
  const [stored, setStored] = useState<OrderRecipient | null>(null);
  const beforePaying = useReturn(reservation.id);
  const known = useOrderFacts(reservation, sale, client, isNew, beforePaying);
  const facts = { ...known, lacksRecipient: lacksRecipient(stored) };
  useDeparture(reservation.id, props.view.busy === 'paying' && !!attempt, facts.seenItems);
  const { status, title } = orderTitle(facts, language);
  const isConfirming = status === 'confirming';
  const asked = status === 'ended' || status === 'refunded' ? undefined : sale.recipient;
  useShownOrder(reservation.id);
  const held = <Held {...props} facts={known} />;
  return (
    <li class={`reservation card ${isConfirming ? 'confirming' : state.toLowerCase()}`}>
      <OrderState facts={facts} status={status}>
        <h3 ref={heading} tabIndex={-1}>
          {title}
        </h3>
      </OrderState>
      {!asked && held}
      {asked && (
        <RecipientCard
          orderId={reservation.id}
          asked={asked}
          sale={sale}
          items={reservation.items}
          isPaid={state === 'PAID' || state === 'FULFILLED'}
          client={client}
          isJustMade={isJustMade(props)}
          isBackFromPaying={beforePaying !== null && state !== 'RELEASED'}
          onStored={setStored}
        />
      )}
      <div class="due">
        {/* The form must not stand between the goods and the button that orders them. */}
        {asked && held}
        <Total {...props} />
        {state === 'QUEUED' && reservation.ahead !== null && reservation.ahead > 0 && (
          <p>{t.ahead(reservation.ahead)}</p>
        )}
        {(state === 'QUEUED' || isConfirming) && (
          <span class="bar way unknown" aria-hidden="true">
            <span />
          </span>
        )}
        {status === 'to-collect' && <PickupCard orderId={reservation.id} />}
        {state === 'ORDERED' && !isConfirming && <ToPay {...props} />}
        {state === 'RELEASED' && <ReserveAgain {...props} />}
        <Documents {...props} facts={facts} status={status} />
        {refusal && (
          <p class="fault" role="alert" ref={showAtOnce}>
            {refusalText(refusal, language)}
          </p>
        )}
      </div>
    </li>
  );
}

const attemptOn = ({ purchase: { state }, reservation }: Props): PurchaseAttempt | null =>
  state.attempt?.orderId === reservation.id ? state.attempt : null;

/** Offers the items of a reservation that has just lapsed, at no more than its total. */
function ReserveAgain({ reservation: { id, items, amount, reason }, sale, view, purchase }: Props): JSX.Element | null {
  const { t } = useWords();
  const own = useReservationCardTexts();
  const { state } = purchase;
  const isThere = items.every(({ itemId, quantity }) =>
    sale.items.some((one) => one.id === itemId && one.remaining >= quantity),
  );
  if (state.name !== 'released' || state.reservation.id !== id || reason !== 'payment-timeout' || !isThere) return null;
  // A binding order needs the product's own button, with its terms.
  if (!amount || isBinding(sale, amount.amount)) return null;
  return (
    <button
      class="primary pay"
      aria-disabled={!!view.busy}
      onClick={() => void purchase.session.buy(items, { maxTotal: amount })}
    >
      {view.busy ? t.buying : own.again}
    </button>
  );
}

/** The voucher codes and the receipt, once the order has them. */
function Documents(props: Props & { facts: OrderFacts; status: OrderStatus }): JSX.Element {
  const { reservation, client, facts, status } = props;
  const { state } = reservation;
  const hasCodes =
    state === 'FULFILLED' && status !== 'refunded' && !!facts.lines?.some(({ kind }) => kind === 'voucher');
  const hasPaid = (state === 'PAID' || state === 'FULFILLED' || status === 'refunded') && !!reservation.amount?.amount;
  return (
    <>
      {hasCodes && <Codes orderId={reservation.id} client={client} />}
      {hasPaid && <ReceiptButton orderId={reservation.id} order={facts} client={client} />}
    </>
  );
}

/** The card appears a moment before the press has its result, which names the newest reservation. */
const isJustMade = ({ reservation: { id, state, updatedAt }, client, view, purchase }: Props): boolean =>
  (id === purchase.newest || (state === 'QUEUED' && purchase.state.attempt?.kind === 'reserve')) &&
  (state === 'QUEUED' || state === 'ORDERED') &&
  view.repeated !== id &&
  client.clock.now() - Date.parse(updatedAt) < justMadeMs;

/** The heading of a new reservation gets the focus, and comes into view. */
function useHeading(isNew: boolean) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (!isNew) return;
    heading.current?.focus({ preventScroll: true });
    heading.current?.scrollIntoView({ block: 'center', behavior: 'smooth' });
  }, [isNew]);
  return heading;
}

function Total({ reservation, sale }: Props): JSX.Element | null {
  const { t, language } = useWords();
  if (!reservation.amount) return null;
  return (
    <p class="total">
      <small class="order-number">{reservation.orderId && t.order(orderNumber(reservation.orderId))}</small>
      {reservationTax(sale, reservation)}
      <strong>{reservation.amount.amount === 0 ? t.free : formatMoney(reservation.amount, language)}</strong>
    </p>
  );
}

function Held({ reservation, client, facts }: Props & { facts: ReturnType<typeof useOrderFacts> }): JSX.Element {
  const { language } = useWords();
  return (
    <ul class="held">
      {reservation.items.map(({ itemId, quantity }) => {
        const item = facts.seenItems.find((one) => one.itemId === itemId);
        return (
          <li key={itemId}>
            <Picture url={item?.imageUrl} title={item?.title ?? ''} base={client.url} isFirst />
            <OrderedUnits title={item?.title ?? itemId} quantity={quantity} refunded={facts.refundedOf(itemId)} />
            {!!item?.price?.amount && (
              <span class="amount">
                {formatMoney({ ...item.price, amount: quantity * item.price.amount }, language)}
              </span>
            )}
          </li>
        );
      })}
      <ChargeLines of={reservation} />
    </ul>
  );
}

/** The time left to pay, and the buttons. */
function ToPay(props: Props): JSX.Element {
  const { reservation, sale, client, view, purchase } = props;
  const words = useWords();
  const { t, time, language } = words;
  const own = useReservationCardTexts();
  const { session, isPaidInShop } = purchase;
  const attempt = attemptOn(props);
  const busy = view.busy && attempt ? attempt.kind : null;
  const canCancel = !busy || !!view.paymentWaitMs;
  const isInDock =
    purchase.state.name === 'to-pay' && reservation.id === view.toPay?.id && fitsPayBar(sale, reservation);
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
      {busy === 'pay' && <PaymentWait waitMs={view.paymentWaitMs} />}
      {isSure ? (
        <div class="row">
          <span>{own.cancelHint}</span>
          <button onClick={() => setSure(false)}>{t.keep}</button>
          <button
            class="danger"
            aria-disabled={!canCancel}
            onClick={() => canCancel && void session.cancel(reservation.id)}
          >
            {busy === 'cancel' ? t.cancelling : own.cancelSure}
          </button>
        </div>
      ) : (
        <div class="row">
          {!isPickup && (
            <button
              class={`primary pay ${isInDock ? 'in-dock' : ''}`}
              aria-disabled={busy !== null}
              onClick={() => busy ?? void session.checkOut(reservation.id)}
            >
              {busy === 'pay'
                ? payingLabel(view.paymentWaitMs, words)
                : payLabel(sale, reservation, isPaidInShop, words)}
            </button>
          )}
          <button class="link" onClick={() => setSure(true)}>
            {t.cancel}
          </button>
        </div>
      )}
      {purchase.blockedUrl && attempt && <ProviderLink url={purchase.blockedUrl} />}
      <TermsLinks shop={sale.shop} />
    </>
  );
}
