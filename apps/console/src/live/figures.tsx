import { formatCount, formatMoney, isRaffle } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import { useLanguage } from '../parts/values.js';
import { sumOf, type Raffle } from '../sales/raffle/raffle-stage.js';
import { useRaffleTexts } from '../sales/raffle/raffle.texts.js';
import { useMoney } from './live-money.js';
import type { LiveSale } from './live-sale.js';
import { useLiveTexts } from './live.texts.js';

/** The four figures that say how a sale goes. The wall view shows the same ones. */
export function Figures({ sale, raffle }: { sale: LiveSale; raffle: Raffle | null }): JSX.Element {
  const t = useLiveTexts();
  const words = useRaffleTexts();
  const language = useLanguage();
  const money = useMoney(sale);
  const { units, perSecond, orders, undecidedMs } = sale;
  return (
    <dl class="live-figures">
      <Figure title={t.left} value={formatCount(units.left)} more={t.of(units.quota)}>
        <meter aria-label={t.left} max={Math.max(1, units.quota)} value={units.left} />
      </Figure>
      {isRaffle(sale) ? (
        <Figure title={words.live.entries} value={raffle ? formatCount(raffle.entries) : '–'} more="" />
      ) : (
        <Figure title={t.orders} value={formatCount(perSecond.orders)} more={t.reservations(perSecond.reservations)} />
      )}
      <Figure
        title={t.paid}
        value={orders ? formatCount(orders.paid) : '–'}
        more={orders && money ? `${t.ofOrders(orders.ordered)} · ${formatMoney(money.kept, language)}` : ''}
      >
        {money && money.refunded.amount > 0 && (
          <small class="refunded">{t.refunded(formatMoney(money.refunded, language))}</small>
        )}
      </Figure>
      {isRaffle(sale) ? (
        <Figure title={words.live.unpaid} value={raffle ? formatCount(sumOf(raffle, 'unpaid')) : '–'} more="" />
      ) : (
        <Figure title={t.undecided} value={t.shortTime(undecidedMs)} more={t.oldest} isLate={undecidedMs >= 5_000} />
      )}
    </dl>
  );
}

interface Props {
  title: string;
  value: string;
  more: string;
  isLate?: boolean;
  children?: ComponentChildren;
}

function Figure({ title, value, more, isLate = false, children }: Props): JSX.Element {
  return (
    <div class={isLate ? 'late' : undefined}>
      <dt>{title}</dt>
      <dd>
        <b class={value.length > 6 ? 'long' : undefined}>{value}</b>
        <small>{more}</small>
        {children}
      </dd>
    </div>
  );
}
