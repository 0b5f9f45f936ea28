import {
  formatMoney,
  isRaffle,
  orderNumber,
  orderTitle,
  refusalText,
  type Client,
  type OrderRecipient,
  type OrderStatus,
  type PurchaseAttempt,
  type Sale,
  type SaleView,
  type MyReservation,
} from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { ConfirmCancel } from '../../look/confirm-cancel.js';
import { showAtOnce } from '../../look/show-at-once.js';
import { ChargeLines } from '../../money/money-lines.js';
import { useCheckoutTexts } from '../../checkout/checkout-texts.js';
import { PayDeadline, TimeToPay } from '../../checkout/pay-deadline.js';
import { useTotalTexts } from '../../checkout/total-texts.js';
import { payingLabel, PaymentWait } from '../../checkout/payment-wait.js';
import { ProviderLink } from '../../checkout/provider-link.js';
import { ShopCheckout } from '../../checkout/shop-checkout.js';
import { OrderedUnits } from './ordered-units.js';
import { ReceiptButton } from '../../receipt/receipt-button.js';
import { useShownOrder } from '../../recipient/before-paying.js';
import { RecipientCard } from '../../recipient/recipient-card.js';
import { isBinding } from '../../terms/binding.js';
import { TermsLinks } from '../../terms/terms-links.js';
import { useWords } from '../../texts/words.js';
import { CancelButton } from './cancel-button.js';
import { reservationTax } from '../incl-tax.js';
import { OrderClaims, standingOf } from './order-claims.js';
import { OrderHero } from './order-hero.js';
import { OrderState } from './order-state.js';
import { lacksRecipient, useOrderFacts } from './use-order-facts.js';
import type { Purchase } from '../request/use-purchase.js';
import { useReservationCardTexts } from './reservation-card-texts.js';
import { useDeparture, useReturn } from './reservation-return.js';

/** An older order may have got its recipient on another device. */
const justMadeMs = 10_000;
/** An order normally follows its reservation within a second. */
const delayedMs = 4_000;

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
  const isNew = reservation.id === purchase.newest;
  const { state, payBy } = reservation;
  const { language } = useWords();
  const heading = useHeading(isNew, state);
  const [stored, setStored] = useState<OrderRecipient | null>(null);
  const beforePaying = useReturn(reservation.id);
  const known = useOrderFacts(reservation, sale, client, isNew, beforePaying);
  const facts = { ...known, lacksRecipient: lacksRecipient(stored) };
  useDeparture(reservation.id, props.view.busy === 'paying' && !!attempt, facts.seenItems);
  const { status, title } = orderTitle(facts, language);
  const isConfirming = status === 'confirming';
  const asked = standingOf(facts, status).isWanted ? sale.recipient : undefined;
  useShownOrder(reservation.id);
  const lines = reservation.items.map((line) => ({
    title: line.itemId,
    ...known.seenItems.find(({ itemId }) => itemId === line.itemId),
    ...line,
  }));
  return (
    <li
      class={`reservation order-sheet card ${isConfirming ? 'confirming' : state.toLowerCase()}`}
      data-order={reservation.id}
    >
      <OrderHero status={status} lines={lines} sale={sale} pictureBase={client.url}>
        <OrderState facts={facts} status={status}>
          <h3 ref={heading} tabIndex={-1}>
            {title}
          </h3>
          {state === 'QUEUED' && sale.firstCome && <Delay {...props} />}
        </OrderState>
        {(status === 'to-pay' || status === 'declined') && payBy && <PayDeadline clock={client.clock} payBy={payBy} />}
      </OrderHero>
      <div class="order-body">
        <OrderClaims orderId={reservation.id} facts={facts} status={status} client={client} />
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
        <Summary {...props} facts={facts} status={status} />
      </div>
    </li>
  );
}

/** The items and the total, directly above the button that orders them. */
function Summary(props: Props & { facts: ReturnType<typeof useOrderFacts>; status: OrderStatus }): JSX.Element {
  const { reservation, status } = props;
  const { state, orderId } = reservation;
  const t = useReservationCardTexts();
  const { summary } = useCheckoutTexts();
  const { t: words, language } = useWords();
  const refusal = attemptOn(props)?.refusal;
  const isConfirming = status === 'confirming';
  return (
    <div class="due" role="group" aria-label={summary} tabIndex={-1}>
      {status !== 'ended' && (
        <div>
          <Held {...props} />
          <Total {...props} />
        </div>
      )}
      {state === 'QUEUED' && reservation.ahead !== null && reservation.ahead > 0 && <p>{t.ahead(reservation.ahead)}</p>}
      {(state === 'QUEUED' || isConfirming) && (
        <span class="bar way unknown" aria-hidden="true">
          <span />
        </span>
      )}
      {state === 'ORDERED' && !isConfirming && <ToPay {...props} />}
      {state === 'RELEASED' && <ReserveAgain {...props} />}
      {standingOf(props.facts, status).hasReceipt && (
        <ReceiptButton orderId={reservation.id} order={props.facts} client={props.client} />
      )}
      {props.facts.declinable && state !== 'RELEASED' && (
        <CancelButton
          orderId={reservation.id}
          client={props.client}
          onChanged={() => void props.purchase.session.refresh()}
        />
      )}
      {refusal && (
        <p class="fault" role="alert" ref={showAtOnce}>
          {refusalText(refusal, language)}
        </p>
      )}
      {orderId && <small class="order-number">{words.order(orderNumber(orderId))}</small>}
    </div>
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

/** Reassures a buyer whose order is late, for example because the database is down. */
function Delay({ reservation: { updatedAt }, client: { clock } }: Props): JSX.Element | null {
  const t = useReservationCardTexts();
  const [isLate, setLate] = useState(false);
  useEffect(() => clock.at(Date.parse(updatedAt) + delayedMs, () => setLate(true)), [clock, updatedAt]);
  return isLate ? <p>{t.delayed}</p> : null;
}

/** The card appears a moment before the press has its result, which names the newest reservation. */
const isJustMade = ({ reservation: { id, state, updatedAt }, client, view, purchase }: Props): boolean =>
  (id === purchase.newest || (state === 'QUEUED' && purchase.state.attempt?.kind === 'reserve')) &&
  (state === 'QUEUED' || state === 'ORDERED') &&
  view.repeated !== id &&
  client.clock.now() - Date.parse(updatedAt) < justMadeMs;

/** An order that is new, or has just been cancelled or expired, gets the focus and comes into view. */
function useHeading(isNew: boolean, state: MyReservation['state']) {
  const heading = useRef<HTMLHeadingElement>(null);
  const [firstState] = useState(state);
  const isNews = state === 'RELEASED' ? firstState !== state : isNew;
  useEffect(() => {
    if (!isNews) return;
    heading.current?.focus({ preventScroll: true });
    heading.current?.closest('li')?.scrollIntoView({ block: 'start', behavior: 'smooth' });
  }, [isNews, state === 'RELEASED']);
  return heading;
}

function Total({ reservation, sale }: Props): JSX.Element | null {
  const { t, language } = useWords();
  const { total } = useTotalTexts();
  if (!reservation.amount) return null;
  return (
    <p class="total">
      <span>{total}</span>
      {reservationTax(sale, reservation)}
      <strong>{reservation.amount.amount === 0 ? t.free : formatMoney(reservation.amount, language)}</strong>
    </p>
  );
}

function Held({ reservation, facts }: Props & { facts: ReturnType<typeof useOrderFacts> }): JSX.Element {
  const { language } = useWords();
  return (
    <ul class="held">
      {reservation.items.map(({ itemId, quantity }) => {
        const item = facts.seenItems.find((one) => one.itemId === itemId);
        return (
          <li key={itemId}>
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

/** The buttons of an unpaid order. */
function ToPay(props: Props): JSX.Element {
  const { reservation, sale, client, view, purchase } = props;
  const words = useWords();
  const { t, language } = words;
  const { session, isPaidInShop } = purchase;
  const attempt = attemptOn(props);
  const busy = view.busy && attempt ? attempt.kind : null;
  const { id, amount, payBy, payment } = reservation;
  const isPickup = payment === 'at-pickup';
  // A page that embeds the sale with its own checkout gets the button's event instead.
  const leavesForShop = sale.payment === 'shop' && !isPaidInShop;
  const payLabel = (sale.shop?.termsUrl ? t.orderAndPay : t.pay)(amount ? formatMoney(amount, language) : '');
  return (
    <>
      {leavesForShop && <ShopCheckout sale={sale} orderId={id} />}
      {!isPickup && !leavesForShop && (
        <button class="primary pay" aria-disabled={busy !== null} onClick={() => busy ?? void session.checkOut(id)}>
          {busy === 'pay' ? payingLabel(view.paymentWaitMs, words) : isPaidInShop ? t.checkout : payLabel}
        </button>
      )}
      {busy === 'pay' && <PaymentWait waitMs={view.paymentWaitMs} />}
      {purchase.blockedUrl && attempt && <ProviderLink url={purchase.blockedUrl} />}
      <TermsLinks shop={sale.shop} />
      {!isPickup && payBy && <TimeToPay clock={client.clock} payBy={payBy} />}
      <CancelOrder {...props} busy={busy} />
    </>
  );
}

function CancelOrder({
  reservation,
  sale,
  view,
  purchase,
  busy,
}: Props & { busy: PurchaseAttempt['kind'] | null }): JSX.Element {
  const { t } = useWords();
  const { cancelHint, cancelSure } = useReservationCardTexts();
  const { losesPlace, losesWin } = useCheckoutTexts();
  const hasQueue = view.phase !== 'ended' && !view.wanted && !!(sale.queue ?? view.entry);
  const loss = isRaffle(sale) ? losesWin : hasQueue ? losesPlace : '';
  return (
    <ConfirmCancel
      label={t.cancel}
      question={`${cancelHint} ${loss}`}
      keep={t.keep}
      confirm={busy === 'cancel' ? t.cancelling : cancelSure}
      isDisabled={busy !== null && !view.paymentWaitMs}
      onConfirm={() => void purchase.session.cancel(reservation.id)}
    />
  );
}
