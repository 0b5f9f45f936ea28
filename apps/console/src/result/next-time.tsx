import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useRaffleTexts } from '../sales/raffle/raffle-texts.js';
import { groupBy } from '../spreadsheet/products/product-rows.js';
import type { Names } from './item-names.js';
import { useResultTexts } from './result-texts.js';

interface Props {
  result: Schemas['SaleResult'];
  names: Names;
  isRaffle: boolean;
}

/** What happened in a sale, and what to do about it next time. Obstacles come first, because they have cost sales. Findings with the same advice share it. */
export function NextTime({ result: { advice, obstacles = [] }, names, isRaffle }: Props): JSX.Element | null {
  const t = useResultTexts();
  const raffle = useRaffleTexts();
  const texts = isRaffle ? { ...t.advice, ...raffle.advice } : t.advice;
  const nameOf = (itemId: string): string => names.get(itemId)?.name ?? itemId;
  const hints = [
    ...obstacles.map(({ kind, count, itemId }) => t.obstacles[kind]?.({ count, item: nameOf(itemId) })),
    ...advice
      // A raffle has no attempts, so advice about refused ones does not apply.
      .filter(({ kind }) => !isRaffle || kind in raffle.advice)
      .map(({ kind, count, itemId = '', afterMs = 0, waiting = 0 }) =>
        texts[kind]({ count, waiting, item: nameOf(itemId), time: t.duration(afterMs) }),
      ),
  ].filter((hint) => hint !== undefined);
  if (hints.length === 0) return null;
  return (
    <section class="card result-advice">
      <h2>{t.nextTime}</h2>
      <ul>
        {[...groupBy(hints, ([, next]) => next)].map(([next, group]) => (
          <li key={next}>
            {group.map(([happened], at) => (
              <b key={at}>{happened}</b>
            ))}
            <span>{next}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}
