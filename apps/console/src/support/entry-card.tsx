import { formatCount, formatMoney } from '@floodgate/client';
import type { JSX } from 'preact';
import { itemsText } from '../orders/timeline-texts.js';
import { useLanguage } from '../parts/values.js';
import { replyToEntry, type Entry } from './reply/entry-reply.js';
import { entryWords } from './reply/entry-texts.js';
import { letterOnEntry, type Reader } from './reply/letters.js';
import { ReplyBox } from './reply/reply-box.js';
import { useSupportTexts } from './support-texts.js';

/** What a person asked for in a queue or raffle, and the reason for their outcome. */
export function EntryCard({ entry, reader, hasKey }: { entry: Entry; reader: Reader; hasKey: boolean }): JSX.Element {
  const t = useSupportTexts().entry;
  const language = useLanguage();
  const { kind, items, rank, maxTotal } = entry;
  const { statement, outlook } = replyToEntry(entry);
  const [label] = entryWords[language][statement];
  const positions = items.flatMap(({ title, ahead }) =>
    ahead === undefined ? [] : `${items.length > 1 ? `${title}: ` : ''}${formatCount(ahead)}`,
  );
  const facts = [
    [t.items, itemsText(entry, language)],
    [t.soldOut, items.length > 1 && itemsText({ items: items.filter(({ soldOut }) => soldOut) }, language)],
    [t.ahead, positions.join(', ')],
    [t.rank[kind], rank !== null && formatCount(rank)],
    [t.maxTotal, maxTotal && formatMoney(maxTotal, language)],
  ] as const;
  return (
    <section class="card case entrant">
      <div class="head">
        <h3>{label}</h3>
        {outlook && <span class="chip warn">{t.waiting}</span>}
      </div>
      <p>
        <span dir="auto">{entry.saleTitle}</span> · {t.kinds[kind]}
      </p>
      <div class="told">
        <dl class="facts">
          {facts
            .filter(([, value]) => value)
            .map(([name, value]) => (
              <div key={name}>
                <dt>{name}</dt>
                <dd dir="auto">{value}</dd>
              </div>
            ))}
        </dl>
        {statement !== 'won' && (
          <ReplyBox
            write={(chosen) => letterOnEntry(entry, { ...reader, language: chosen })}
            reader={reader}
            hasKey={hasKey}
          />
        )}
      </div>
    </section>
  );
}
