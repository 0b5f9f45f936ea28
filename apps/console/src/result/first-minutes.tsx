import { formatCount, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { height, pointsOf, scaleFor, width } from '../live/curve.js';
import { useResultTexts } from './result-texts.js';

type Curve = Schemas['SaleResult']['curve'];
const kinds = ['reserved', 'paid'] as const;

/** The sum after each second, beginning with 0. */
function sumsOf(curve: Curve, kind: (typeof kinds)[number], seconds: number): number[] {
  const counts = new Map(curve.map((row) => [row.second, row[kind]]));
  let sum = 0;
  return Array.from({ length: seconds + 1 }, (_, second) => (sum += counts.get(second - 1) ?? 0));
}

/** How the reservations and the paid orders added up. @param curve has at least one second */
export function FirstMinutes({ curve }: { curve: Curve }): JSX.Element {
  const t = useResultTexts();
  const seconds = Math.ceil((curve.at(-1)!.second + 1) / 60) * 60;
  const sums = { reserved: sumsOf(curve, 'reserved', seconds), paid: sumsOf(curve, 'paid', seconds) };
  const reserved = sums.reserved.at(-1)!;
  const paid = sums.paid.at(-1)!;
  const top = scaleFor(reserved);
  const time = t.duration(seconds * 1_000);
  return (
    <section class="card result-curve">
      <h2>{t.curve}</h2>
      <p>{t.curveText(reserved, paid, time)}</p>
      <div aria-hidden="true">
        <div class="legend">
          <span>{formatCount(top)}</span>
          {kinds.map((kind) => (
            <span key={kind} class={`is-${kind}`}>
              {t[kind]}
            </span>
          ))}
        </div>
        <svg viewBox={`0 0 ${width} ${height}`} preserveAspectRatio="none">
          {[0, 0.5, 1].map((part) => (
            <line key={part} x1="0" x2={width} y1={height * part} y2={height * part} />
          ))}
          {kinds.map((kind) => (
            <polyline key={kind} class={`is-${kind}`} points={pointsOf(sums[kind], seconds + 1, top)} />
          ))}
        </svg>
        <div class="legend">
          <span>{t.firstReservation}</span>
          <span>{time}</span>
        </div>
      </div>
    </section>
  );
}
