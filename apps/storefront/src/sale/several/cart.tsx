import { offerFor, productName, stateSentence, type Offer, type Sale, type SaleItem } from '@floodgate/client';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Picture } from '../../look/picture.js';
import { addStyles } from '../../look/styles.js';
import { useSecondScript } from '../../scripts/scripts.js';
import { isBinding } from '../../terms/binding.js';
import { TermsLinks } from '../../terms/terms-links.js';
import { useWords } from '../../texts/words.js';
import { laterIn } from '../choice.js';
import { notYet } from '../product/main-button.js';
import { pictured, picturesOf, valuesOf } from '../product/products.js';
import { refusalIn } from '../refusal-in.js';
import { cartOf, isCartAttempt } from '../request/cart.js';
import type { Chosen } from '../request/choice-bar.js';
import type { Purchase } from '../request/use-purchase.js';
import { isInBand, sentencePlaces } from '../state/sentence-places.js';
import css from './cart.css?inline';
import { EntryTerms, ItemTag } from './entry-terms.js';

addStyles(css);

interface Props {
  sale: Sale;
  purchase: Purchase;
}

/** The buyer's status and items, which stay at the bottom of the screen on the overview and on every product. Needs the second script. */
export function Cart({ pictureBase, ...props }: Props & { pictureBase: string }): JSX.Element {
  const { ChoiceBar, outlookOf } = useSecondScript()!;
  const words = useWords();
  const { sale, purchase } = props;
  const { state, view } = purchase;
  const frame = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => shareHeight(frame.current!.parentElement!), []);
  return (
    <div ref={frame} class="cart">
      <ChoiceBar
        {...props}
        cart={{
          status: ({ short }) => (
            <div class="status">
              <Sentence {...props} short={short} />
              {state.entry && isInBand(state) && <p class="outlook">{outlookOf(state, view, words)}</p>}
            </div>
          ),
          picture: (item) => (
            <Picture url={photoOf(item, sale)} title={productName(item)} base={pictureBase} sizes="32px" />
          ),
          option: (item) => <ItemTag {...props} item={item} />,
          terms: <EntryTerms {...props} />,
          action: (chosen) => <Action {...props} {...chosen} />,
        }}
      />
    </div>
  );
}

/** Tells the styles how much of the screen the dock covers, so that a product's button stays above it. */
function shareHeight(dock: HTMLElement): () => void {
  const { style } = dock.parentElement!;
  const observer = new ResizeObserver(() => style.setProperty('--dock', `${dock.offsetHeight}px`));
  observer.observe(dock);
  return () => {
    observer.disconnect();
    style.removeProperty('--dock');
  };
}

function photoOf(item: SaleItem, { items }: Sale): string | undefined {
  const variants = items.filter(({ product }) => !!product && product === item.product);
  return picturesOf(pictured(variants, valuesOf(item)) ?? item)[0];
}

/** What happens to the selected items. A buyer whose state is about an earlier order must also learn why they cannot be reserved. */
function Sentence({ sale, purchase, short }: Props & { short: SaleItem | undefined }): JSX.Element {
  const words = useWords();
  const { state } = purchase;
  // With its `reservation`, the state would be described as that order.
  const { reservation: _, ...facts } = { reservation: null, ...state };
  const ofShort = short && ({ ...facts, name: 'size-gone', item: short, isKept: !!state.request } as const);
  const about = sentencePlaces[state.name] === 'choice' ? state : ofShort;
  const refusal = isCartAttempt(state) && state.attempt?.refusal;
  // The state says what has sold out in the cart, but not in a separate purchase.
  const isSaid =
    about && refusal && refusal.code === 'SOLD_OUT' && cartOf(state).some(({ itemId }) => itemId === refusal.itemId);
  if (!refusal || isSaid || refusal.code === 'PRICE_CHANGED')
    return (
      <p class="promise" role="status">
        {state.isRetrying && isCartAttempt(state) ? words.t.retrying : about && stateSentence(about, words.language)}
      </p>
    );
  const refused = refusal.code === 'SOLD_OUT' && sale.items.find(({ id }) => id === refusal.itemId);
  return (
    <p class="fault" role="alert">
      {refused && <bdi>{refused.title}: </bdi>}
      {refusalIn(sale, refusal, words)}
    </p>
  );
}

/** The button that orders the cart or joins the queue with it, and the terms that bind the buyer. */
function Action({ sale, purchase, lines, short, amount }: Props & Chosen): JSX.Element {
  const { t } = useWords();
  const own = useSecondScript()!.useChoiceBarTexts();
  const { session, view, state } = purchase;
  const items = lines.map(({ item }) => item);
  const offer = offerFor(view, items);
  const later = laterIn(view);
  const binds = isBinding(sale, amount);
  const isOffered = offer !== 'limit-reached' && offer !== 'closed' && offer !== 'sold-out';
  const isReady = !state.isBusy && isOffered && (offer === 'log-in' || !!later || !short);
  const now = lines.length > 1 ? own.reserveAll : own.reserveOne;
  const usual = binds && amount > 0 && isReady ? t.orderToPay : later ? t.reserveLater[later] : now;
  const labels: Record<Offer, string> = {
    reserve: usual,
    request: usual,
    requested: usual,
    'change-request': usual,
    'join-waitlist': usual,
    'choose-another': usual,
    'price-changed': usual,
    'sold-out': lines.every(({ item }) => item.soldOut) ? t.soldOut : usual,
    'log-in': t.logIn,
    sending: t.buying,
    'limit-reached': t.limitReached,
    closed: items.some(({ pulled }) => pulled) ? t.unavailable : notYet(view, t),
  };
  return (
    <>
      {!view.wanted && (
        <button class="primary" aria-disabled={!isReady} onClick={() => void (isReady && session.buy(cartOf(state)))}>
          {labels[offer]}
        </button>
      )}
      {binds && <TermsLinks shop={sale.shop} lead={later && !view.wanted ? t.reserveLater[later] : undefined} />}
    </>
  );
}
