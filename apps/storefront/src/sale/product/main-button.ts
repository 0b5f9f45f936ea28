import { offerFor, variantName, type Offer, type SaleItem, type SaleView } from '@floodgate/client';
import type { Words } from '../../texts/words.js';
import { awaitsResult, laterIn, ofSameProduct } from '../choice.js';
import { cartChange, cartLeads, entryReplacement, type CartChange } from '../request/cart.js';
import { sidePurchase } from '../request/side-purchase.js';
import type { Purchase } from '../request/use-purchase.js';
import { sentencePlaces } from '../state/sentence-places.js';
import { hasSizes } from './products.js';

export interface ButtonFacts {
  purchase: Purchase;
  /** Whether the item can be selected, to be reserved together with other products. */
  hasOthers: boolean;
  /** Takes back the pick of a size that is gone. */
  askForAnother: () => void;
}

export interface MainButton {
  text: string;
  /** For screen readers. Default: the text and the item's title. */
  name?: string | undefined;
  /** Without it, the text says why the buyer can do nothing. */
  press?: () => void;
  /** Whether the button reserves, now or later. */
  reserves?: boolean;
  /** Whether it will reserve once a first-come sale opens or resumes. Its terms are shown now, while there is time to read them. */
  isEarly?: boolean;
  isPrimary?: boolean;
  /** Whether the buyer has asked for this item. A second tap does not take that back. */
  isDone?: boolean;
  /** The label of a button beside this one, which leads to the variants that are in stock and is the main action. */
  another?: string;
}

/** Why a first-come sale's button does nothing yet. */
export const notYet = ({ phase }: SaleView, t: Words['t']): string => (phase === 'paused' ? t.phases.paused : t.notYet);

/** Draws what the session offers for an item. It steps back while the cart, or a card above the sale, has the buyer's next step. */
export function mainButton(
  item: SaleItem,
  props: ButtonFacts & { propose: (change: CartChange) => void },
  quantity: number,
  { t }: Words,
): MainButton {
  const { purchase, hasOthers, askForAnother, propose } = props;
  const { session, view, state } = purchase;
  const later = laterIn(view);
  const items = [{ itemId: item.id, quantity }];
  // A product whose size isn't picked yet has no ID.
  const isRequested = !!view.wanted?.some(ofSameProduct(item, view.sale!));
  const side = view.wanted && !item.soldOut && sidePurchase(items, view);
  const waits = !side && (!!later || item.soldOut);
  const press = (): void => {
    if (hasOthers && waits) propose(cartChange(purchase, item.id, quantity));
    else if (side === 'instead') propose(entryReplacement(purchase, items[0]!));
    else void session.buy(items);
  };
  const buying = (text: string): MainButton => ({ text, press, reserves: true });
  const another = hasSizes(item) ? t.chooseSize : t.chooseAnother;
  const hasAlternative = !hasOthers && state.name === 'size-gone' && view.phase === 'open';
  const buttons: Record<Offer, MainButton> = {
    reserve: { ...buying(t.buy), name: t.buyItem(item.title) },
    request: buying(t.reserveLater[later ?? 'turn']),
    'join-waitlist': { ...buying(t.joinWaitlist), ...(hasAlternative && { another, isPrimary: false }) },
    'change-request': buying(t.changeTo(variantName(item))),
    'log-in': buying(t.logIn),
    'choose-another': { text: another, press: askForAnother },
    sending: { text: waits ? t.joiningWaitlist : t.buying, reserves: true },
    requested: {
      text: state.account
        ? (item.soldOut || state.name === 'size-gone') && !awaitsResult(view)
          ? t.waitlisted
          : t.requested
        : t.selected,
      reserves: true,
      isDone: !item.soldOut,
    },
    'price-changed': { text: t.selected },
    'limit-reached': { text: t.limitReached },
    'sold-out': { text: t.soldOut },
    closed:
      view.sale?.firstCome && !item.pulled
        ? { text: notYet(view, t), reserves: true, isEarly: true }
        : { text: t.unavailable },
  };
  // If buying this item has just used up the limit, a second tap must not give up the entry.
  const isHeld = view.reservations.some(
    (one) => one.state !== 'RELEASED' && one.items.some(({ itemId }) => itemId === item.id),
  );
  if (side) buttons.request = buttons[side === 'beside' ? 'reserve' : isHeld ? 'limit-reached' : 'change-request'];
  else if (isRequested && (item.id || view.phase === 'open')) buttons.request = buttons['change-request'];
  if (isRequested && item.id) buttons['join-waitlist'] = { ...buttons['join-waitlist'], ...buttons['change-request'] };
  // Until a size is picked, the item has no ID, and there is nothing to change a request to. A first-come sale has no waitlist to offer.
  const mustChoose = hasAlternative && (!item.id || view.sale?.firstCome);
  const button = buttons[mustChoose ? 'choose-another' : offerFor(view, [item], hasOthers || !item.id)];
  // "Buy" would contradict a refusal that nothing on this page can fix, such as "Members only".
  if (!hasOthers && button.press && state.name === 'refused' && !state.action) return buying(t.retry);
  const stepsBack = sentencePlaces[state.name] === 'card' || (hasOthers && cartLeads(purchase));
  return { isPrimary: !!button.press && !stepsBack, ...button };
}
