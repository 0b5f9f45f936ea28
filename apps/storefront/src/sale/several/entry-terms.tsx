import type { ReservationItem, Sale, SaleItem } from '@floodgate/client';
import { deviceStorage, readJson, writeJson } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useContext, useEffect, useState } from 'preact/hooks';
import { useWords } from '../../texts/words.js';
import { ofSameProduct } from '../choice.js';
import { ShownProductContext } from '../product/shown-product.js';
import { everythingKey, termsOf } from '../request/entry-options.js';
import { sidePurchase } from '../request/side-purchase.js';
import type { Purchase } from '../request/use-purchase.js';
import { useEntryTermsTexts } from './entry-terms-texts.js';

interface Props {
  sale: Sale;
  purchase: Purchase;
}

const itemsOf = (items: readonly ReservationItem[], sale: Sale): SaleItem[] =>
  sale.items.filter(({ id }) => items.some(({ itemId }) => itemId === id));

/** The mark only matters in a waiting cart that also has a main item. */
function hasExtras({ sale, purchase }: Props): boolean {
  const items = itemsOf(purchase.state.request ?? [], sale);
  return items.some(({ extra }) => extra) && items.some(({ extra }) => !extra);
}

/** Tells the items of a waiting cart apart. The buyer's status only names the first one that has sold out. */
export function ItemTag({ item, ...props }: Props & { item: SaleItem }): JSX.Element | null {
  const { soldOut } = useWords().t;
  const { extra } = useEntryTermsTexts();
  const { request, name } = props.purchase.state;
  // Until the result is known, the last units may have gone to this buyer.
  const isGone = item.soldOut && !!request?.[1] && name !== 'will-reserve';
  const tag = isGone ? soldOut : item.extra && hasExtras(props) && extra;
  return tag ? <small class="item-tag">{tag}</small> : null;
}

/** What the buyer gets if only some items are available, and what buying something else means for the entry. */
export function EntryTerms(props: Props): JSX.Element {
  const { view, state } = props.purchase;
  const { entry, request } = state;
  useEffect(() => {
    // From here on, the entry has the choice, and another device may change it.
    if (readJson(deviceStorage, everythingKey(view)) === (entry && !entry.allowPartial))
      deviceStorage.removeItem(everythingKey(view));
  }, [entry]);
  return (
    <>
      {request?.[1] && <PartialOrder {...props} request={request} />}
      {entry && <SideOrderNote {...props} />}
    </>
  );
}

function PartialOrder({ request, ...props }: Props & { request: readonly ReservationItem[] }): JSX.Element {
  const t = useEntryTermsTexts();
  const { session, view, state } = props.purchase;
  const [, setChanges] = useState(0);
  const choose = (wantsEverything: boolean | null): void => {
    writeJson(deviceStorage, everythingKey(view), wantsEverything);
    setChanges((count) => count + 1);
  };
  const change = async (wantsEverything: boolean): Promise<void> => {
    choose(wantsEverything);
    if (!state.entry) return;
    await session.buy(request, { maxTotal: state.entry.maxTotal });
    // Whether or not it was accepted, the box shows the entry again, unless the change is waiting for a login.
    if (!session.state.afterLogin) choose(null);
  };
  const { allowPartial, essentialItemIds } = termsOf(request, view);
  const essentials = props.sale.items.filter(({ id }) => essentialItemIds.includes(id)).map(({ title }) => title);
  const partial = essentials[0]
    ? t.gets.essential(essentials.join(', '))
    : t.gets[hasExtras(props) ? 'mainItem' : 'any'];
  return (
    <div class="partial-order">
      <small aria-live="polite">{allowPartial ? partial : t.gets.everything}</small>
      <label>
        {/* Never `disabled`, which would lose the keyboard's focus. */}
        <input
          type="checkbox"
          checked={!allowPartial}
          aria-disabled={state.isBusy}
          onClick={(event) => (state.isBusy ? event.preventDefault() : void change(allowPartial))}
        />
        {t.everything}
      </label>
    </div>
  );
}

/** On a product's page, says that buying it won't cost the buyer's place. Anywhere, warns if an unpaid order would. */
function SideOrderNote({ sale, purchase: { view, state } }: Props): JSX.Element | null {
  const t = useEntryTermsTexts();
  const { productId } = useContext(ShownProductContext)!;
  const canBuy = ({ id }: SaleItem): boolean => sidePurchase([{ itemId: id, quantity: 1 }], view) === 'beside';
  if (state.unpaid?.left === 1 && sale.items.some(canBuy)) return <small>{t.oneUnpaid}</small>;
  const shown = sale.items.find(({ id }) => id === productId);
  if (!shown || view.toPay) return null;
  const variants = sale.items.filter((item) => item === shown || (!!shown.product && item.product === shown.product));
  if (!variants.some(canBuy)) return null;
  const [waitedFor] = itemsOf(view.wanted?.filter(ofSameProduct(shown, sale)) ?? [], sale);
  return <small class="side-order">{waitedFor ? t.otherVariant(waitedFor.title) : t.separate}</small>;
}
