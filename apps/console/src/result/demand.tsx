import { formatCount, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useResultTexts } from './result-texts.js';

/** How many came, waited, reserved, paid and were turned away. Only the waiting line counts people. */
export function Demand({ result: { attempts, waited, orders } }: { result: Schemas['SaleResult'] }): JSX.Element {
  const t = useResultTexts();
  const row = (name: string, count: number, kind?: 'reason'): JSX.Element => (
    <div key={name} class={kind}>
      <dt>{name}</dt>
      <dd>{formatCount(count)}</dd>
    </div>
  );
  return (
    <section class="card result-demand">
      <h2>{t.demand}</h2>
      <dl>
        {attempts && row(t.attempts, attempts.total)}
        {waited > 0 && row(t.waited, waited)}
        {row(t.reserved, orders.reserved)}
        {row(t.paid, orders.paid)}
        {attempts && row(t.refused, attempts.refused)}
        {attempts?.reasons.flatMap(({ reason, count }) =>
          reason === 'limit' && attempts.limits
            ? attempts.limits.map((one) => row(t.limits[one.limit] ?? t.reasons.limit, one.count, 'reason'))
            : [row(t.reasons[reason], count, 'reason')],
        )}
      </dl>
      {attempts?.sinceOpening === false && <p>{t.partlyCounted}</p>}
      <p>{attempts ? t.attemptsHint : t.notCounted}</p>
    </section>
  );
}
