import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { Time } from '../parts/values.js';
import { letterWithoutRecord } from './reply/letters.js';
import { ReplyBox, useReader } from './reply/reply-box.js';
import { useSupportTexts } from './support-texts.js';

type Texts = ReturnType<typeof useSupportTexts>;
type About = NonNullable<Schemas['StoryEvent']['about']>;

/** For somebody without an entry: their place in the sale's queue, how far it came, and when the items sold out. */
export function SaleFacts({ timeline, title }: { timeline: Schemas['Story']; title: string }): JSX.Element | null {
  const t = useSupportTexts();
  const reader = useReader(timeline);
  const facts = timeline.events.flatMap((event) => {
    const text = factOf(t, event);
    return text ? [{ at: event.at, text }] : [];
  });
  if (facts.length === 0) return null;
  return (
    <div class="told">
      <ul>
        {facts.map(({ at, text }, index) => (
          <li key={index}>
            {at && <Time iso={at} withSeconds />}
            {at && ' · '}
            {text}
          </li>
        ))}
      </ul>
      {timeline.events.every(({ orderId }) => orderId === null) && (
        <ReplyBox
          write={(language) => letterWithoutRecord(timeline.events, title, { ...reader, language })}
          reader={reader}
          hasKey
        />
      )}
    </div>
  );
}

/** Null for an order's event, and for one that lacks its details. */
function factOf(t: Texts, { about, lastPlace, isExcluded }: Schemas['StoryEvent']): string | null {
  if (isExcluded) return t.excluded;
  if (lastPlace) return t.lastPlace(lastPlace.title, lastPlace.rank ?? lastPlace.number);
  if (!about) return null;
  const { kind, number, title } = about;
  const texts: Record<About['kind'], string | null> = {
    line: number === undefined ? null : t.explained.line(number),
    'no-order': t.explained['no-order'],
    'sold-out': title === undefined ? null : t.explained['sold-out'](title),
    'never-sold-out': title === undefined ? null : t.explained['never-sold-out'](title),
  };
  return texts[kind];
}
