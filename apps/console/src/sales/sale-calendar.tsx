import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { PageProps } from '../frame/page.js';
import { usePages } from '../parts/use-query.js';
import { ErrorMessage } from '../parts/error-message.js';
import { useKeys } from '../parts/keys.js';
import { useLanguage } from '../parts/values.js';
import { daysOf, isMonth, monthOf } from './month.js';
import { useSalesTexts } from './sales-texts.js';

export type ListedSale = Schemas['SaleSummary'];

/** The sales of a month by the day of their opening. On a phone, only days with sales. */
export function SaleCalendar({ place }: PageProps): JSX.Element {
  const t = useSalesTexts();
  const language = useLanguage();
  const now = new Date();
  const month = isMonth(place.query['month']) ? place.query['month'] : monthOf(now);
  const days = daysOf(month);
  const first = days[0]!;
  const end = new Date(days.at(-1)!.getTime());
  end.setDate(end.getDate() + 1);
  const range = { opensFrom: first.toISOString(), opensUntil: end.toISOString() };
  const { items, more, error, reload } = usePages('listAdminSales', { brief: true, limit: 100, ...range });
  // A month must be complete, so all pages are loaded.
  useEffect(() => more?.(), [items?.length]);
  const start = new Date(`${month}-01T12:00`);
  const to = (by: number): string => monthOf(start, by);
  useKeys({
    ArrowLeft: { does: t.previousMonth, press: () => place.go({ month: to(-1) }) },
    ArrowRight: { does: t.nextMonth, press: () => place.go({ month: to(1) }) },
  });
  const onDay = (day: Date): ListedSale[] =>
    (items ?? [])
      .filter(({ opensAt }) => new Date(opensAt).toDateString() === day.toDateString())
      .toSorted((a, b) => a.opensAt.localeCompare(b.opensAt));
  return (
    <>
      <div class="row month">
        <a class="button" href={place.link({ month: to(-1) })} aria-label={t.previousMonth}>
          ‹
        </a>
        <h2>{start.toLocaleDateString(language, { month: 'long', year: 'numeric' })}</h2>
        <a class="button" href={place.link({ month: to(1) })} aria-label={t.nextMonth}>
          ›
        </a>
        {month !== monthOf(now) && <a href={place.link({ month: null })}>{t.today}</a>}
      </div>
      <ErrorMessage error={error} onRetry={reload} />
      {items?.length === 0 && <p>{t.noSalesInMonth}</p>}
      <ol class="calendar">
        {days.map((day) => (
          <Day
            key={day.toDateString()}
            day={day}
            place={place}
            sales={onDay(day)}
            look={`${monthOf(day) === month ? '' : 'other'} ${day.toDateString() === now.toDateString() ? 'today' : ''}`}
          />
        ))}
      </ol>
    </>
  );
}

interface DayProps extends Pick<PageProps, 'place'> {
  day: Date;
  sales: readonly ListedSale[];
  look: string;
}

function Day({ day, place, sales, look }: DayProps): JSX.Element {
  const t = useSalesTexts();
  const language = useLanguage();
  const time = (iso: string): string =>
    new Date(iso).toLocaleTimeString(language, { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' });
  return (
    <li class={`day ${look} ${sales.length === 0 ? 'quiet' : ''}`}>
      <time dateTime={day.toDateString()}>
        <span>{day.toLocaleDateString(language, { weekday: 'short' })}</span> {day.getDate()}
      </time>
      {sales.map(({ id, title, state, opensAt, closesAt, endedAt }) => (
        <a key={id} class={`event state-${state.toLowerCase()}`} href={place.link([id], { view: null, month: null })}>
          <b>
            {time(opensAt)}–{time(endedAt && endedAt > opensAt ? endedAt : closesAt)}
          </b>
          {title}
          <small>{t.states[state]}</small>
        </a>
      ))}
    </li>
  );
}
