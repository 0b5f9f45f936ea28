import { formatCount, formatMoney, isRaffle } from '@floodgate/client';
import type { SaleOverview } from '@floodgate/contracts/overview';
import type { ComponentChildren, JSX } from 'preact';
import { hasEnded } from '../overview/use-overview.js';
import { useLanguage } from '../parts/values.js';
import { useResultTexts } from '../result/result-texts.js';
import { useMoney } from './live-money.js';
import type { LiveSale } from './live-sale.js';
import { useLiveTexts } from './live-texts.js';
import { withWinners } from './sentence-texts.js';

/** The four figures that say how a sale goes. The wall view shows the same ones. */
export function Figures({ sale, overview }: { sale: LiveSale; overview: SaleOverview | null }): JSX.Element {
  const t = useLiveTexts();
  const language = useLanguage();
  const money = useMoney(sale);
  const { units, perSecond, orders, line } = sale;
  const entered = overview?.total.entered ?? 0;
  const total = entered > 0 ? overview?.total : undefined;
  const { left } = total ?? units;
  const queued = entered > 0 || isRaffle(sale) ? overview?.total.waiting : line?.waiting;
  const isOver = overview !== null && hasEnded(overview);
  const waiting = queued === undefined || isOver ? queued : withWinners(queued, sale);
  return (
    <dl class="live-figures">
      <Figure title={t.left} value={formatCount(left)} more={t.of(units.quota)}>
        <meter aria-label={t.left} max={Math.max(1, units.quota)} value={left} />
      </Figure>
      <Figure title={t.revenue} value={money ? formatMoney(money.kept, language) : '–'}>
        {money && money.refunded.amount > 0 && (
          <small class="refunded">{t.refunded(formatMoney(money.refunded, language))}</small>
        )}
      </Figure>
      {total ? (
        <Figure title={t.unitsPaid} value={formatCount(total.paid)} more={t.unpaid(total.awaitingPayment)} />
      ) : (
        <Figure title={t.paid} value={orders ? formatCount(orders.paid) : '–'} more={orders && t.unpaid(orders.open)} />
      )}
      {sale.firstCome ? (
        <Attempts sale={sale} overview={overview} />
      ) : waiting !== undefined || isRaffle(sale) ? (
        <Figure
          title={isOver ? t.missedOut : t.inQueue}
          value={waiting === undefined ? '–' : formatCount(waiting)}
          more={entered > 0 ? t.ofEntered(entered) : null}
        />
      ) : (
        <Figure title={t.orders} value={formatCount(perSecond.orders)} more={t.reservations(perSecond.reservations)} />
      )}
    </dl>
  );
}

/** The total comes from the order service. The gateway knows the current rate even while that is down. */
function Attempts({ sale, overview }: { sale: LiveSale; overview: SaleOverview | null }): JSX.Element {
  const t = useLiveTexts();
  const { soldOutIn, duration } = useResultTexts();
  const { attempts, soldOutAfterMs } = overview ?? {};
  return (
    <Figure
      title={t.allAttempts}
      value={attempts === undefined ? '–' : formatCount(attempts)}
      more={soldOutAfterMs === undefined ? t.attempts(sale.perSecond.attempts) : soldOutIn(duration(soldOutAfterMs))}
    />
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
