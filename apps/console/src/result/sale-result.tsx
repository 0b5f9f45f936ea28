import './result.css';
import { formatCount, formatMoney, isRaffle, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useMemo } from 'preact/hooks';
import { may } from '../frame/may.js';
import type { PageProps } from '../frame/page.js';
import { useQuery } from '../parts/use-query.js';
import { ErrorMessage } from '../parts/error-message.js';
import { useLanguage } from '../parts/values.js';
import { Demand } from './demand.js';
import { FirstMinutes } from './first-minutes.js';
import { namesOf } from './item-names.js';
import { NextTime } from './next-time.js';
import { otherFates, type Fate } from './other-fates.js';
import { ResultItems } from './result-items.js';
import { useResultTexts } from './result-texts.js';

type Sale = Schemas['Sale'];
type Result = Schemas['SaleResult'];

/** Gateways store their attempts within 5 s, and the waiting line follows the end. So a fresh result is loaded once more. */
const againMs = 6_000;
const freshMs = 60_000;

/** How a sale went, once it is over. */
export function SaleResult({ sale, me }: { sale: Sale; me: PageProps['me'] }): JSX.Element | null {
  const t = useResultTexts();
  if ((sale.state !== 'ENDED' && sale.state !== 'WITHDRAWN') || !may(me, 'getSaleResult', sale)) return null;
  return sale.purgedAt ? <p class="notice">{t.purged}</p> : <LoadedResult sale={sale} />;
}

function LoadedResult({ sale }: { sale: Sale }): JSX.Element | null {
  const t = useResultTexts();
  const { value: result, error, reload } = useQuery('getSaleResult', { path: { id: sale.id } });
  useEffect(() => {
    if (Date.parse(sale.closesAt) < Date.now() - freshMs) return;
    const timer = setTimeout(reload, againMs);
    return () => clearTimeout(timer);
  }, [sale.closesAt, reload]);
  const names = useMemo(() => namesOf(sale.items), [sale.items]);
  const isWithdrawn = sale.state === 'WITHDRAWN';
  // A sale that was withdrawn before its first order has no result.
  if (error?.status === 404 || (isWithdrawn && result?.orders.reserved === 0)) return null;
  if (!result) return error ? <ErrorMessage error={error} onRetry={reload} /> : <p role="status">{t.loading}</p>;
  // A raffle has no attempts and no speed. Its own section has the entries and the products.
  return (
    <section class="sale-result" aria-label={t.title}>
      <Money result={result} />
      {result.orders.open > 0 && <p class="notice">{t.open(result.orders.open)}</p>}
      {!isWithdrawn && <NextTime result={result} names={names} isRaffle={isRaffle(sale)} />}
      {!isRaffle(sale) && (
        <>
          <div class="result-pair">
            <Demand result={result} />
            {result.curve.length > 0 && <FirstMinutes curve={result.curve} />}
          </div>
          <ResultItems result={result} names={names} />
        </>
      )}
    </section>
  );
}

function Money({ result: { money, items } }: { result: Result }): JSX.Element {
  const t = useResultTexts();
  const language = useLanguage();
  const text = (amount: number): string => formatMoney({ amount, currency: money.kept.currency }, language);
  const sum = (name: 'sold' | 'units' | Fate): number => items.reduce((all, item) => all + (item[name] ?? 0), 0);
  const others = otherFates(items).map((fate) => t.withFate[fate](sum(fate)));
  const waiting = money.waiting.amount;
  const figures = [
    [t.taken, text(money.taken.amount), ''],
    [t.returned, text(money.returned.amount + waiting), waiting > 0 ? t.refunding(text(waiting)) : ''],
    [t.kept, text(money.kept.amount), money.tax ? t.tax(text(money.tax.amount)) : ''],
    [t.unitsSold, formatCount(sum('sold')), [t.ofUnits(sum('units')), ...others].join(' · ')],
  ] as const;
  return (
    <dl class="result-figures">
      {figures.map(([name, value, more]) => (
        <div key={name} class="card">
          <dt>{name}</dt>
          <dd>
            <b>{value}</b>
            {more && <small>{more}</small>}
          </dd>
        </div>
      ))}
    </dl>
  );
}
