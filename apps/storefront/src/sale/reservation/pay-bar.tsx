import type { ServerClock } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { TimeToPay } from '../../checkout/pay-deadline.js';
import dockCss from '../../look/sale/dock.css?inline';
import { addStyles } from '../../look/styles.js';
import { useWords } from '../../texts/words.js';

addStyles(dockCss);

/** Between a focused control and the bar. */
const gapPx = 24;
/** Fractions of a pixel can keep a fully visible element below 1. */
const visibleRatio = 0.98;

interface Props {
  clock: ServerClock;
  order: { id: string; payBy: string | null };
  /** Whether the dock also has a cart, which can cover the Pay button. */
  hasCart?: boolean;
}

/**
 * Leads to an order's checkout while its Pay button is off a phone's screen. The bar never places the order itself, because
 * German law requires the items and the total directly above a button that does (§ 312j BGB).
 */
export function PayBar({ clock, order: { id, payBy }, hasCart }: Props): JSX.Element {
  const { t } = useWords();
  const bar = useRef<HTMLDivElement>(null);
  const [isNeeded, setNeeded] = useState(false);
  const findCard = (): HTMLElement | null | undefined =>
    bar.current?.closest('.sale, .orders')?.querySelector<HTMLElement>(`[data-order="${id}"]`);
  useEffect(() => {
    const card = findCard();
    const button = card?.querySelector('.pay');
    if (!card || !button) return undefined;
    const cartPx = bar.current!.parentElement!.querySelector<HTMLElement>('.cart')?.offsetHeight ?? 0;
    const observer = new IntersectionObserver(
      (changes) => setNeeded(changes.at(-1)!.intersectionRatio < visibleRatio),
      { threshold: visibleRatio, rootMargin: `0px 0px -${cartPx}px` },
    );
    const onFocus = ({ target }: Event): void =>
      void requestAnimationFrame(() => uncover(target, bar.current?.parentElement));
    observer.observe(button);
    card.addEventListener('focusin', onFocus);
    return () => {
      observer.disconnect();
      card.removeEventListener('focusin', onFocus);
    };
  }, [id, hasCart]);
  const goToCheckout = (): void => {
    const next = findCard()?.querySelector<HTMLElement>('.field :is(:invalid, [aria-invalid=true]), .due');
    next?.focus({ preventScroll: true });
    next?.scrollIntoView({ block: next.matches('.due') ? 'end' : 'start' });
  };
  return (
    <div ref={bar} class="dock-row pay-row" hidden={!isNeeded}>
      {payBy && <TimeToPay clock={clock} payBy={payBy} />}
      <button class="primary" onClick={goToCheckout}>
        {t.checkout}
      </button>
    </div>
  );
}

/** Browsers scroll a focused control into view, but do not know that the bar covers it. */
function uncover(target: EventTarget | null, dock: HTMLElement | null | undefined): void {
  if (!(target instanceof HTMLElement) || !dock?.offsetHeight) return;
  if (!target.matches('.recipient :is(input, textarea, select, button:focus-visible)')) return;
  const covered = target.getBoundingClientRect().bottom - dock.getBoundingClientRect().top;
  if (covered > 0) scrollBy({ top: covered + gapPx, behavior: 'instant' });
}
