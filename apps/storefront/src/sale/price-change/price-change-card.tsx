import { formatMoney, type PriceChange, type Sale } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../look/styles.js';
import { useSettled } from '../../look/use-settled.js';
import { isBinding } from '../../terms/binding.js';
import { TermsLinks } from '../../terms/terms-links.js';
import { useWords } from '../../texts/words.js';
import { usePriceChangeTexts } from './price-change-texts.js';
import css from './price-change.css?inline';

addStyles(css);

interface Props {
  sale: Sale;
  change: PriceChange;
  /** Whether the buyer has a place in the waiting line. */
  hasPlace?: boolean;
  /** The text of the button if the press is binding. Default: that of an order. */
  bindingLabel?: string;
  /** Null: the buyer cannot order now. */
  onAccept: (() => void) | null;
}

/** Shows both totals, and lets the buyer accept the new one. */
export function PriceChangeCard({ sale, change, hasPlace, bindingLabel, onAccept }: Props): JSX.Element {
  const { t, language } = useWords();
  const own = usePriceChangeTexts();
  const total = formatMoney(change.total, language);
  const binds = isBinding(sale, change.total.amount);
  const heading = useRef<HTMLHeadingElement>(null);
  const isSeen = useSettled(total);
  const lines = change.items.map((line) => ({ ...line, item: sale.items.find(({ id }) => id === line.itemId) }));
  const isShipped = !!sale.shipping && lines.some(({ item }) => item?.kind === 'goods');
  // The heading gets the focus and not the button, so that a second press of Enter accepts nothing.
  useEffect(() => {
    heading.current?.focus({ preventScroll: true });
    heading.current?.parentElement?.scrollIntoView({ block: 'center' });
  }, [total]);
  return (
    <div class="price-change card" role="alert">
      <h2 ref={heading} tabIndex={-1}>
        {own.title}
      </h2>
      <ul>
        {lines.map(({ itemId, quantity, item }) => (
          <li key={itemId}>
            {quantity} × <bdi>{item?.title}</bdi>
          </li>
        ))}
      </ul>
      <dl>
        <dt>{own.before}</dt>
        <dd>{formatMoney(change.maxTotal, language)}</dd>
        <dt>{own.now}</dt>
        <dd>
          <strong>{total}</strong>
        </dd>
      </dl>
      <p>
        {isShipped && own.withShipping} {own.nothingOrdered} {hasPlace && own.keepsPlace}
      </p>
      {onAccept && (
        <button class="primary" aria-disabled={!isSeen} onClick={() => isSeen && onAccept()}>
          {binds ? (bindingLabel ?? t.orderToPay) : own.accept(total)}
        </button>
      )}
      {onAccept && binds && <TermsLinks shop={sale.shop} />}
    </div>
  );
}
