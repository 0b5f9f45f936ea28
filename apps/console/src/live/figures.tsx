import { formatCount, formatMoney, isRaffle } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import { useLanguage } from '../parts/values.js';
import { sumOf, type Raffle } from '../sales/raffle/raffle-stage.js';
import { useRaffleTexts } from '../sales/raffle/raffle-texts.js';
import { useMoney } from './live-money.js';
import type { LiveSale } from './live-sale.js';
import { useLiveTexts } from './live-texts.js';

/** The four figures that say how a sale goes. The wall view shows the same ones. */
export function Figures({ sale, raffle }: { sale: LiveSale; raffle: Raffle | null }): JSX.Element {
  const t = useLiveTexts();
  const words = useRaffleTexts();
  const language = useLanguage();
  const money = useMoney(sale);
  const { units, perSecond, orders } = sale;
  const ofOrders = orders && t.ofOrders(orders.ordered);
  const ofPaid = raffle ? `${words.live.unpaid}: ${formatCount(sumOf(raffle, 'unpaid'))}` : ofOrders;
  return (
    <dl class="live-figures">
      <Figure title={t.left} value={formatCount(units.left)} more={t.of(units.quota)}>
        <meter aria-label={t.left} max={Math.max(1, units.quota)} value={units.left} />
      </Figure>
      <Figure title={t.revenue} value={money ? formatMoney(money.kept, language) : '–'}>
        {money && money.refunded.amount > 0 && (
          <small class="refunded">{t.refunded(formatMoney(money.refunded, language))}</small>
        )}
      </Figure>
      <Figure title={t.paid} value={orders ? formatCount(orders.paid) : '–'} more={ofPaid} />
      {isRaffle(sale) ? (
        <Figure title={words.live.entries} value={raffle ? formatCount(raffle.entries) : '–'} />
      ) : (
        <Figure title={t.orders} value={formatCount(perSecond.orders)} more={t.reservations(perSecond.reservations)} />
      )}
    </dl>
  );
}

interface Props {
  title: string;
  value: string;
  more?: string | null;
  children?: ComponentChildren;
}

function Figure({ title, value, more, children }: Props): JSX.Element {
  return (
    <div>
      <dt>{title}</dt>
      <dd>
        <b style={{ '--signs': value.length }}>{value}</b>
        {more && <small>{more}</small>}
        {children}
      </dd>
    </div>
  );
}
