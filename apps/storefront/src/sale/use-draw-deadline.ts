import type { SaleView, ServerClock } from '@floodgate/client';
import { useEffect, useState } from 'preact/hooks';
import { useWords } from '../texts/words.js';

/** Before the opening: by when to join for a random position, or that the draw is over. It changes on time without a request. */
export function useDrawDeadline({ sale, phase, place }: SaleView, clock: ServerClock): string | null {
  const { t, time } = useWords();
  const drawAt = phase === 'upcoming' && !place && sale?.drawAt;
  const [isOver, setOver] = useState(false);
  useEffect(
    () => (drawAt ? clock.countdown(Date.parse(drawAt), (leftMs) => setOver(leftMs <= 0)) : undefined),
    [clock, drawAt],
  );
  if (!drawAt) return null;
  return isOver ? t.drawOver : t.joinBy(time(drawAt));
}
