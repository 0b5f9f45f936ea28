import type { JSX } from 'preact';
import { useQuery } from '../parts/use-query.js';
import { Time, useLanguage } from '../parts/values.js';
import type { Order } from './order.js';
import { incompleteText, timelineOf } from './timeline-texts.js';

/** An act reaches the audit log a moment after its response, so the reload that follows it may come too early. */
const everyMs = 3_000;

/** What happened to an order, oldest first. */
export function Timeline({ order }: { order: Order }): JSX.Element {
  const language = useLanguage();
  const { value: acts, error } = useQuery('listOrderActs', { path: { id: order.id } }, { everyMs });
  return (
    <>
      <ol class="story">
        {timelineOf(order, language, acts?.items).map(({ at, text }, index) => (
          <li key={index}>
            <Time iso={at} withSeconds /> <span dir="auto">{text}</span>
          </li>
        ))}
      </ol>
      {error && <p class="notice">{incompleteText(language)}</p>}
    </>
  );
}
