import type { Page, Refusal, Result } from '@floodgate/client';
import { useCallback, useEffect, useRef, useState } from 'preact/hooks';
import { client, logins } from '../frame/login.js';
import { Shared } from './shared.js';

export interface Answer<T> {
  /** The newest value. It stays while a newer one loads, and if that fails. */
  value: T | null;
  fault: Refusal | null;
  isLoading: boolean;
  reload: () => void;
}

/** Rises after each successful action, so that everything on the page loads again. */
export const actionsDone = new Shared(0);
/** The last answers by path. They are shown at once when somebody comes back to a page, until the new ones arrive. */
const known = new Map<string, unknown>();
const knownMax = 60;
logins.subscribe(() => {
  known.clear();
  actionsDone.value++;
});

/** After a failure, the answer is requested again after this time. */
const againMs = 5_000;

const withoutQuery = (path: string | null): string => path?.split('?')[0] ?? '';

type State<T> = Omit<Answer<T>, 'reload'> & { path: string | null };

/**
 * Loads an answer of the API, and again after each action of this page.
 * @param path null: nothing is needed yet. If only its query changes, the old value stays until the new one is there
 * @param options.everyMs loads it again and again while the page is visible
 */
export function useAnswer<T>(path: string | null, { everyMs = 0 }: { everyMs?: number } = {}): Answer<T> {
  const [state, setState] = useState<State<T>>({ path: null, value: null, fault: null, isLoading: false });
  const [turn, setTurn] = useState(0);
  const reload = useCallback(() => setTurn((last) => last + 1), []);
  useEffect(() => actionsDone.subscribe(reload), [reload]);
  useEffect(() => {
    if (path === null) return;
    const stop = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const load = async (): Promise<void> => {
      setState((last) => ({ ...last, isLoading: true }));
      const answer: Result<T> = await client.request<T>(path, { signal: stop.signal });
      if (stop.signal.aborted) return;
      if (answer.ok) remember(path, answer.value);
      setState((last) => ({
        path,
        value: answer.ok ? answer.value : last.path === path ? last.value : ((known.get(path) as T) ?? null),
        fault: answer.ok ? null : answer,
        isLoading: false,
      }));
      const mayRecover = !answer.ok && (answer.status === 0 || answer.status >= 500);
      const waitMs = mayRecover ? againMs : everyMs;
      if (waitMs > 0) timer = setTimeout(() => void whenVisible(load, stop.signal), waitMs);
    };
    void load();
    return () => {
      stop.abort();
      clearTimeout(timer);
    };
  }, [path, turn, everyMs]);
  const isSame = state.path === path;
  const isSimilar = withoutQuery(state.path) === withoutQuery(path);
  return {
    value: path === null ? null : isSame ? state.value : ((known.get(path) as T) ?? (isSimilar ? state.value : null)),
    fault: isSame ? state.fault : null,
    isLoading: path !== null && (state.isLoading || !isSame),
    reload,
  };
}

function remember(path: string, value: unknown): void {
  known.delete(path);
  known.set(path, value);
  if (known.size > knownMax) known.delete(known.keys().next().value!);
}

/** Waits until somebody can see the page. */
async function whenVisible(load: () => Promise<void>, signal: AbortSignal): Promise<void> {
  if (document.visibilityState === 'visible') return load();
  document.addEventListener('visibilitychange', () => void load(), { once: true, signal });
}

export interface Pages<T> extends Omit<Answer<Page<T>>, 'value'> {
  /** All rows that were loaded so far; null before the first answer. */
  items: T[] | null;
  /** Loads the next page; null if there is none. */
  more: (() => void) | null;
}

/** Loads a list of the API page by page. @param path without `cursor` */
export function usePages<T>(path: string | null, options?: { everyMs?: number }): Pages<T> {
  const { value: first, fault, ...answer } = useAnswer<Page<T>>(path, options);
  const [rest, setRest] = useState<Page<T> & { after: Page<T> | null }>({ items: [], nextCursor: null, after: null });
  const [moreFault, setMoreFault] = useState<Refusal | null>(null);
  const newest = useRef(first);
  newest.current = first;
  const isCurrent = rest.after !== null && rest.after === first;
  const cursor = isCurrent ? rest.nextCursor : (first?.nextCursor ?? null);
  const more = async (): Promise<void> => {
    const next = await client.request<Page<T>>(
      `${path}${path?.includes('?') ? '&' : '?'}cursor=${encodeURIComponent(cursor ?? '')}`,
    );
    setMoreFault(next.ok ? null : next);
    if (!next.ok || newest.current !== first) return;
    setRest({
      items: [...(isCurrent ? rest.items : []), ...next.value.items],
      nextCursor: next.value.nextCursor,
      after: first,
    });
  };
  return {
    ...answer,
    fault: fault ?? moreFault,
    items: first && [...first.items, ...(isCurrent ? rest.items : [])],
    more: cursor === null ? null : () => void more(),
  };
}
