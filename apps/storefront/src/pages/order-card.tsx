import {
  checkPayment,
  formatMoney,
  orderNumber,
  orderTitle,
  type Client,
  type Order,
  type OrderRecipient,
  type OrderStatus,
  type PaymentProgress,
} from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { BehindLogin } from '../login/behind-login.js';
import { Picture } from '../look/picture.js';
import { lookAtOrdersMs, whileVisible } from '../look/while-visible.js';
import { InclTax } from '../sale/incl-tax.js';
import { OrderHero } from '../sale/reservation/order-hero.js';
import { PayBar } from '../sale/reservation/pay-bar.js';
import { OrderState } from '../sale/reservation/order-state.js';
import { lacksRecipient } from '../sale/reservation/use-order-facts.js';
import { useCheckoutTexts } from '../checkout/checkout-texts.js';
import { PayDeadline, TimeToPay } from '../checkout/pay-deadline.js';
import { useTotalTexts } from '../checkout/total-texts.js';
import { TermsLinks } from '../terms/terms-links.js';
import { useWords } from '../texts/words.js';
import { ChargeLines, PaymentLines } from '../money/money-lines.js';
import { ReceiptButton } from '../receipt/receipt-button.js';
import { RecipientCard } from '../recipient/recipient-card.js';
import { useKnownOrder } from '../sale/reservation/known-orders.js';
import { OrderClaims, standingOf } from '../sale/reservation/order-claims.js';
import { BuyerWithdrawals } from '../terms/buyer-withdrawal.js';
import { CancelButton } from '../sale/reservation/cancel-button.js';
import { ShopCheckout } from '../checkout/shop-checkout.js';
import { PayButton } from './order-pay-button.js';
import type { SaleDescription } from './order-sales.js';
import { OrderedUnits } from '../sale/reservation/ordered-units.js';
import { linkTo } from './route.js';
import { isFinal, pollList } from './poll-list.js';

interface Props {
  order: Order;
  sale: SaleDescription | undefined;
  client: Client;
  /** The card stands in a shop's own page. There the buyer pays at the sale, because the shop may take the payment itself. */
  isEmbedded: boolean;
  /** The page shows only this order, as it does for a link in an email. */
  isAlone: boolean;
  /** Loads the orders again. */
  onChanged: () => void;
}

/** An order in "My orders": its state, its items, and what the buyer can do. */
export function OrderCard(props: Props): JSX.Element {
  const { sale, client, isEmbedded, isAlone, onChanged } = props;
  const order = useKnownOrder(client, props.order.id) ?? props.order;
  const { t, language } = useWords();
  const { id, state } = order;
  const payment = usePaymentOf(order, client, onChanged);
  useExpiry(order, client, onChanged);
  const [stored, setStored] = useState<OrderRecipient | null>(null);
  const kept = order.items.filter(({ itemId, quantity }) => refundedOf(order, itemId) < quantity);
  const notes = kept.map(({ itemId }) => sale?.items.find((item) => item.id === itemId)?.deliveryNote);
  const facts = { ...order, payment: payment ?? null, notes, lacksRecipient: lacksRecipient(stored) };
  const { status, title } = orderTitle(facts, language);
  const isToPay = !isEmbedded && payment !== undefined && (status === 'to-pay' || status === 'declined');
  const { isKept, isWanted } = standingOf(facts, status);
  const asked =
    isWanted && (isKept || isToPay) && !order.parcel && !order.handedOverAt && sale?.recipient !== 'none'
      ? sale?.recipient
      : undefined;
  const hasHero = isAlone || (!isEmbedded && state === 'ORDERED');
  const news = (
    <>
      <OrderState facts={facts} status={status}>
        <h3>{payment === undefined ? t.loading : title}</h3>
      </OrderState>
      {isToPay && order.payBy && <PayDeadline clock={client.clock} payBy={order.payBy} />}
    </>
  );
  return (
    <li class={`card ${hasHero ? 'order-sheet' : ''} ${state.toLowerCase()}`} data-order={id}>
      {hasHero ? <h2 class="unseen">{t.order(orderNumber(id))}</h2> : <Header order={order} />}
      {hasHero ? (
        <OrderHero status={status} lines={order.items} sale={sale} pictureBase={client.url}>
          {news}
        </OrderHero>
      ) : (
        news
      )}
      <div class="order-body">
        <OrderClaims orderId={id} facts={facts} status={status} client={client} />
        {asked && (
          <RecipientCard
            orderId={id}
            asked={asked}
            sale={sale}
            items={order.items}
            isPaid={isKept}
            client={client}
            needsShopLogin={order.needsShopLogin}
            onStored={setStored}
            onCancelled={onChanged}
          />
        )}
        <Summary {...props} order={order} status={status} isToPay={isToPay} hasHero={hasHero} />
      </div>
      {isToPay && (
        <div class="dock">
          <PayBar clock={client.clock} order={order} />
        </div>
      )}
    </li>
  );
}

/** The items and the total, followed by what the buyer can do. */
function Summary(props: Props & { status: OrderStatus; isToPay: boolean; hasHero: boolean }): JSX.Element {
  const { order, sale, client, isEmbedded, onChanged, status, isToPay, hasHero } = props;
  const { id, state, payBy, reference, createdAt } = order;
  const { t, time } = useWords();
  const { summary } = useCheckoutTexts();
  const mayCancel = props.isAlone && (isToPay || (state === 'ORDERED' && status === 'to-collect'));
  const { hasReceipt } = standingOf(order, status);
  return (
    <div class="due" role="group" aria-label={summary} tabIndex={-1}>
      <div>
        <Items order={order} sale={sale} client={client} hasPictures={!hasHero} />
        <Total order={order} />
        <PaymentLines of={order} />
      </div>
      {isToPay &&
        (sale?.payment === 'shop' ? (
          <ShopCheckout sale={sale} orderId={id} />
        ) : (
          <PayButton order={order} client={client} isWaiting={!sale} onChanged={onChanged} />
        ))}
      {order.terms && <TermsLinks shop={{ ...sale?.shop, termsUrl: order.terms.url }} />}
      {isToPay && payBy && <TimeToPay clock={client.clock} payBy={payBy} />}
      {(mayCancel || order.declinable) && <CancelButton orderId={id} client={client} onChanged={onChanged} />}
      {order.declineNeedsLogin && <BehindLogin label="logInToCancel" needsShopLogin={order.needsShopLogin} />}
      {hasReceipt && (
        <BehindLogin label="logInForMore" needsShopLogin={order.needsShopLogin}>
          <ReceiptButton orderId={id} order={order} client={client} />
        </BehindLogin>
      )}
      {!isEmbedded && (
        <a class={`button ${hasHero && status === 'ended' ? 'primary' : ''}`} href={linkTo.sale(order.saleId)}>
          {t.toSale}
        </a>
      )}
      {(order.withdrawable ?? order.buyerWithdrawals) && (
        <BuyerWithdrawals order={order} client={client} onChanged={onChanged} />
      )}
      {hasHero && (
        <small class="order-number">
          {t.order(orderNumber(id))} {reference && <bdi>({reference})</bdi>} · {time(createdAt)}
        </small>
      )}
    </div>
  );
}

function Header({ order: { id, reference, createdAt } }: { order: Order }): JSX.Element {
  const { t, time } = useWords();
  return (
    <header>
      <h2>
        {t.order(orderNumber(id))} {reference && <bdi>({reference})</bdi>}
      </h2>
      <p class="when">{time(createdAt)}</p>
    </header>
  );
}

function Total({ order: { items, amount } }: { order: Order }): JSX.Element {
  const { t, language } = useWords();
  const { total } = useTotalTexts();
  return (
    <p class="total">
      <span>{total}</span>
      <InclTax items={items} />
      <strong>{amount.amount === 0 ? t.free : formatMoney(amount, language)}</strong>
    </p>
  );
}

const refundedOf = ({ lines }: Order, id: string): number => lines?.find(({ itemId }) => itemId === id)?.refunded ?? 0;

function Items({
  order,
  sale,
  client,
  hasPictures,
}: Pick<Props, 'order' | 'sale' | 'client'> & { hasPictures: boolean }): JSX.Element {
  const { language } = useWords();
  // Orders of earlier releases have no picture of their own.
  const pictureOf = (itemId: string): string | undefined =>
    sale?.items.find(({ id }) => id === itemId)?.imageUrl ?? sale?.imageUrls?.[0];
  return (
    <ul class="lines">
      {order.items.map(({ itemId, title, quantity, price, imageUrl }) => (
        <li key={itemId} class={hasPictures ? 'ordered-item' : ''}>
          {hasPictures && <Picture url={imageUrl ?? pictureOf(itemId)} title={title} base={client.url} sizes="64px" />}
          <OrderedUnits title={title} quantity={quantity} refunded={refundedOf(order, itemId)} />
          <span>{formatMoney({ ...price, amount: price.amount * quantity }, language)}</span>
        </li>
      ))}
      <ChargeLines of={order} />
    </ul>
  );
}

const overdueAgainMs = 10_000;

/** Reloads an overdue order more often than the list does, so that the page soon says how it has ended. */
function useExpiry({ state, payBy, atPickup }: Order, { clock }: Client, onChanged: () => void): void {
  useEffect(() => {
    if (state !== 'ORDERED' || atPickup || !payBy) return undefined;
    return whileVisible(() => clock.now() > Date.parse(payBy) && onChanged(), overdueAgainMs);
  }, [clock, state, payBy]);
}

const confirmAgainMs = 3_000;

/**
 * How far the payment of an unpaid order is. Undefined until the first response, because a buyer who has paid must not
 * be asked to pay. Null: the order needs no payment here, or nothing is known.
 */
function usePaymentOf(
  { id, state, atPickup }: Order,
  client: Client,
  onChanged: () => void,
): PaymentProgress | null | undefined {
  const [progress, setProgress] = useState<PaymentProgress | null>();
  const isOpen = state === 'ORDERED' && !atPickup;
  const isConfirming = progress === 'confirming';
  useEffect(() => {
    if (!isOpen) return;
    return pollList(async () => {
      const response = await checkPayment(client, id);
      setProgress((known) => (response.ok ? response.value : (known ?? null)));
      if (isConfirming) onChanged();
      if (!response.ok && !isFinal(response)) return response;
      return isConfirming ? confirmAgainMs : lookAtOrdersMs;
    });
  }, [client, id, isOpen, isConfirming]);
  return isOpen ? progress : null;
}
