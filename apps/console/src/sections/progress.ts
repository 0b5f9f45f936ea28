import type { UrlInputOf } from '@floodgate/contracts/api';
import { useEffect, useState } from 'preact/hooks';
import type { Output } from '../frame/api.js';
import { useQuery, type QueryResult } from '../parts/use-query.js';

/** Loads work that continues in the background, again and again until it has ended. */
export function useProgress<N extends 'getDeadLetterRun' | 'getSettlement'>(
  name: N,
  input: (UrlInputOf<N> & { path: { id: string } }) | false,
  everyMs: number,
): QueryResult<Output<N>> {
  const [ended, setEnded] = useState<string | null>(null);
  const id = input ? input.path.id : null;
  const response = useQuery<N>(name, input, { everyMs: ended === id ? 0 : everyMs });
  const isOver = response.value !== null && response.value.state !== 'running';
  useEffect(() => {
    if (isOver) setEnded(id);
  }, [isOver, id]);
  return response;
}
