import { formatCount } from '@floodgate/client';
import type { JSX } from 'preact';
import { height, pointsOf, scaleFor, width } from './curve.js';
import type { LiveSale, Second } from './live-sale.js';
import { useLiveTexts } from './live-texts.js';

type Kind = keyof Second;
const kinds: readonly Kind[] = ['reservations', 'orders', 'payments', 'releases'];
/** The shortest time that the curves show, so that they do not jump in the first seconds. */
const secondsMin = 60;

/** Reservations, orders, payments and releases of each second. */
export function Curves({ sale: { course, perSecond } }: { sale: LiveSale }): JSX.Element {
  const t = useLiveTexts();
  const seconds = Math.max(secondsMin, course.length);
  const most = Math.max(10, ...course.flatMap((second) => kinds.map((kind) => second[kind])));
  const top = scaleFor(most);
  return (
    <section class="card live-course">
      <h2>{t.course}</h2>
      <ul class="live-legend">
        {kinds.map((kind) => (
          <li key={kind} class={kind}>
            {t.kinds[kind]} <b>{formatCount(perSecond[kind])}</b>
          </li>
        ))}
      </ul>
      <div class="live-chart">
        <svg viewBox={`0 0 ${width} ${height}`} preserveAspectRatio="none" aria-hidden="true">
          {[0, 0.5].map((part) => (
            <line key={part} x1="0" x2={width} y1={height * part} y2={height * part} />
          ))}
          {kinds.map((kind) => {
            const points = pointsOf(
              course.map((second) => second[kind]),
              seconds,
              top,
            );
            const first = points.split(',', 1)[0];
            return (
              <g key={kind} class={kind}>
                {kind === 'reservations' && <polygon points={`${first},${height} ${points} ${width},${height}`} />}
                <polyline points={points} />
              </g>
            );
          })}
        </svg>
        <span class="top">{formatCount(top)}</span>
        <span class="half">{formatCount(top / 2)}</span>
      </div>
      <div class="live-axis">
        <span>{t.ago(seconds)}</span>
        <span>{t.now}</span>
      </div>
    </section>
  );
}
