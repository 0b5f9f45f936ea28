import type { UrlInputOf } from '@floodgate/contracts/api';
import { useEffect, useState } from 'preact/hooks';
import type { Output } from '../frame/api.js';
import { useAnswer, type Answer } from '../parts/answer.js';

/** Loads work that continues in the background, again and again until it has ended. */
export function useProgress<N extends 'getDeadLetterRun' | 'getSettlement'>(
  name: N,
  input: (UrlInputOf<N> & { path: { id: string } }) | false,
  everyMs: number,
): Answer<Output<N>> {
  const [ended, setEnded] = useState<string | null>(null);
  const id = input ? input.path.id : null;
  const answer = useAnswer<N>(name, input, { everyMs: ended === id ? 0 : everyMs });
  const isOver = answer.value !== null && answer.value.state !== 'running';
  useEffect(() => {
    if (isOver) setEnded(id);
  }, [isOver, id]);
  return answer;
}
