import { formatMoney, totalOf, type Raffle, type Sale, type SaleItem } from '@floodgate/client';
import type { JSX } from 'preact';
import { isBinding } from '../../terms/binding.js';
import { TermsLinks } from '../../terms/terms-links.js';
import { useWords } from '../../texts/words.js';
import type { Offer } from '../product/buy-row.js';
import { showsCounts } from '../product/stock.js';
import { useSecondScript } from '../../scripts/scripts.js';
import { RaffleRefusal } from './raffle-refusal.js';
import { useRaffleTexts } from './raffle-texts.js';
import { itemOf, unitsOf, type Stage } from './stage.js';
import type { Entering } from './use-raffle-entry.js';

interface ChancesProps {
  /** The variants with the picked values. None if the product does not come in this combination. */
  items: readonly SaleItem[];
  sale: Sale;
  stage: Stage;
  raffle: Raffle | null;
  entry: Entering['entry'];
}

/** The units and entries of a product. It has a row in every state, so that the options do not move under the buyer's finger. */
export function Chances({ items, sale, stage, raffle, entry }: ChancesProps): JSX.Element {
  const t = useRaffleTexts();
  const { unavailable } = useWords().t;
  if (items.length === 0) return <p class="stock">{unavailable}</p>;
  const units = items.reduce((sum, item) => sum + unitsOf(raffle, item), 0);
  // The count may be older than the buyer's own entry.
  const entriesOf = (id: string): number => Math.max(itemOf(raffle, id)?.entries ?? 0, entry?.itemId === id ? 1 : 0);
  const count = items.reduce((sum, { id }) => sum + entriesOf(id), 0);
  const counts = [showsCounts(sale) && t.units(units), raffle && stage !== 'upcoming' && t.entries(count)];
  return <p class="stock">{counts.filter(Boolean).join(' · ')}</p>;
}

interface Props extends Offer {
  sale: Sale;
  stage: Stage;
  entering: Entering;
}

/** The button that enters the raffle for an item, and why the last press failed. */
export function EnterRow({ item, askForOption, stage, sale, entering }: Props): JSX.Element {
  const t = useRaffleTexts();
  const { t: usual, time, language } = useWords();
  const { entry, press, enter } = entering;
  const own = item && press?.itemId === item.id ? press : null;
  const items = item ? [{ itemId: item.id, quantity: 1 }] : [];
  function button(): { text: string; onClick?: () => void } {
    if (!item || item.soldOut) return { text: usual.unavailable };
    if (stage === 'upcoming') return { text: t.notYet };
    if (own?.isBusy) return { text: t.entering };
    if (entry?.itemId === item.id) return { text: t.isEntered };
    return {
      text: entry ? t.change : t.enter,
      onClick: askForOption ?? (() => enter(item.id, { maxTotal: totalOf(sale, items) })),
    };
  }
  const { text, onClick } = button();
  // A winner who pays at the counter presses no other button.
  const binds = !!item && !!onClick && isBinding(sale, item.price.amount);
  const isOrder = binds && item.price.amount > 0;
  const label = isOrder ? (entry ? t.changeToOrder : t.enterToOrder) : text;
  const pickup =
    item &&
    sale.collectBy &&
    t.collect(formatMoney(item.price, language), time(sale.collectBy), pickupPlaceOf(item, sale));
  const refusal = own?.refusal;
  const second = useSecondScript();
  if (item && second && refusal?.code === 'PRICE_CHANGED')
    return (
      <second.PriceChangeCard
        sale={sale}
        change={{ ...refusal, items }}
        bindingLabel={entry ? t.changeToOrder : t.enterToOrder}
        onAccept={() => enter(item.id, { maxTotal: refusal.total })}
      />
    );
  return (
    <div class="row buy">
      {/* One element in all states, and never `disabled`: it would lose the keyboard's focus. */}
      <button
        key="main"
        class={`main ${onClick ? 'primary' : ''}`}
        aria-disabled={!onClick}
        aria-label={item && `${pickup ? `${label} ${pickup}` : label}: ${item.title}`}
        onClick={onClick}
      >
        {label}
        {pickup && ' '}
        {pickup && (
          <span class="if-won" dir="auto">
            {pickup}
          </span>
        )}
      </button>
      {binds && <TermsLinks shop={sale.shop} />}
      {refusal && <RaffleRefusal sale={sale} refusal={refusal} />}
    </div>
  );
}

/** A longer delivery note does not fit on a button. It stands beside the item anyway. */
const placeLengthMax = 100;

const pickupPlaceOf = ({ deliveryNote }: SaleItem, { shop }: Sale): string | null =>
  deliveryNote && deliveryNote.length <= placeLengthMax ? deliveryNote : (shop?.name ?? null);
