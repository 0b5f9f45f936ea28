import type { Page, Refusal, Result } from '@floodgate/client';
import { requestOf, type OperationName, type QueryOf, type UrlInputOf } from '@floodgate/contracts/api';
import { useCallback, useEffect, useRef, useState } from 'preact/hooks';
import QuickLRU from 'quick-lru';
import { call, type ListName, type Output, type RowOf } from '../frame/api.js';
import { client, logins } from '../frame/login.js';
import { Shared } from './shared.js';

export interface QueryResult<T> {
  /** The newest value. It stays while a newer one loads, and if that fails. */
  value: T | null;
  error: Refusal | null;
  isLoading: boolean;
  reload: () => void;
}

/** Rises after each successful action, so that everything on the page loads again. */
export const actionsDone = new Shared(0);
/** The last answers by their keys. They are shown at once when somebody comes back to a page, until the new ones arrive. */
const known = new QuickLRU<string, unknown>({ maxSize: 60 });
logins.subscribe(() => {
  known.clear();
  actionsDone.value++;
});

/** After a failure, the answer is requested again after this time. */
export const againMs = 5_000;
export const mayRecover = ({ status }: Refusal): boolean => status === 0 || status >= 500;
const unfinishedMs = 3_000;

const withoutQuery = (key: string | null): string => key?.split('?')[0] ?? '';

type State<T> = Omit<QueryResult<T>, 'reload'> & { key: string | null };

/** The input of an operation, or nothing while its answer is not needed. */
type Wanted<N extends OperationName> = UrlInputOf<N> | false | null | undefined;

export interface LoadOptions {
  /** Loads it again and again while the page is visible. */
  everyMs?: number;
}

/** Loads the answer of an operation. If only its query changes, the old value stays until the new one is there. */
export function useQuery<N extends OperationName>(
  name: N,
  input: Wanted<N>,
  options?: LoadOptions,
): QueryResult<Output<N>> {
  const url = input ? requestOf(name, input).url : null;
  return useLoaded(url, (signal) => client.request<Output<N>>(url ?? '', { signal }), options);
}

/** As {@link useQuery}, but never with an earlier answer, because somebody decides by it. */
export function useFreshQuery<N extends OperationName>(name: N, input: Wanted<N>): QueryResult<Output<N>> {
  const result = useQuery(name, input);
  return result.isLoading || result.error ? { ...result, value: null } : result;
}

/** Loads a value, and again after each action of this page. @param key names the value; null: nothing is needed yet */
export function useLoaded<T>(
  key: string | null,
  read: (signal: AbortSignal) => Promise<Result<T>>,
  { everyMs = 0 }: LoadOptions = {},
): QueryResult<T> {
  const [state, setState] = useState<State<T>>({ key: null, value: null, error: null, isLoading: false });
  const [turn, setTurn] = useState(0);
  const reload = useCallback(() => setTurn((last) => last + 1), []);
  useEffect(() => actionsDone.subscribe(reload), [reload]);
  useEffect(() => {
    if (key === null) return;
    const stop = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const load = async (): Promise<void> => {
      setState((last) => ({ ...last, isLoading: true }));
      const response = await read(stop.signal);
      if (stop.signal.aborted) return;
      if (response.ok) known.set(key, response.value);
      setState((last) => ({
        key,
        value: response.ok ? response.value : last.key === key ? last.value : ((known.get(key) as T) ?? null),
        error: response.ok ? null : response,
        isLoading: false,
      }));
      const waitMs = !response.ok && mayRecover(response) ? againMs : everyMs;
      if (waitMs > 0) timer = setTimeout(() => void whenVisible(load, stop.signal), waitMs);
    };
    void load();
    return () => {
      stop.abort();
      clearTimeout(timer);
    };
  }, [key, turn, everyMs]);
  const isSame = state.key === key;
  const isSimilar = withoutQuery(state.key) === withoutQuery(key);
  return {
    value: key === null ? null : isSame ? state.value : ((known.get(key) as T) ?? (isSimilar ? state.value : null)),
    error: isSame ? state.error : null,
    isLoading: key !== null && (state.isLoading || !isSame),
    reload,
  };
}

/** Loads a value again shortly, as long as the server is still working on it. */
export function useReloadWhile(isUnfinished: boolean, { value, reload }: QueryResult<unknown>): void {
  useEffect(() => {
    const timer = isUnfinished ? setTimeout(reload, unfinishedMs) : undefined;
    return () => clearTimeout(timer);
  }, [isUnfinished, value, reload]);
}

/** Waits until somebody can see the page. */
async function whenVisible(load: () => Promise<void>, signal: AbortSignal): Promise<void> {
  if (document.visibilityState === 'visible') return load();
  document.addEventListener('visibilitychange', () => void load(), { once: true, signal });
}

export interface Pages<T> extends Omit<QueryResult<Page<T>>, 'value'> {
  /** All rows that were loaded so far; null before the first answer. */
  items: T[] | null;
  /** Loads the next page; null if there is none. */
  more: (() => void) | null;
}

/** Loads a list of the API page by page. */
export function usePages<N extends ListName>(name: N, query: QueryOf<N>, options?: LoadOptions): Pages<RowOf<N>>;
export function usePages(name: ListName, query: object, options?: LoadOptions): Pages<unknown> {
  const { value: first, error, ...response } = useQuery(name, { query }, options);
  const [rest, setRest] = useState<Page<unknown> & { after: unknown }>({ items: [], nextCursor: null, after: null });
  const [moreError, setMoreError] = useState<Refusal | null>(null);
  const newest = useRef(first);
  newest.current = first;
  const isCurrent = rest.after !== null && rest.after === first;
  const cursor = isCurrent ? rest.nextCursor : (first?.nextCursor ?? null);
  const more = async (): Promise<void> => {
    const next = await call(name, { query: { ...query, cursor: cursor ?? '' } });
    setMoreError(next.ok ? null : next);
    if (!next.ok || newest.current !== first) return;
    setRest({
      items: [...(isCurrent ? rest.items : []), ...next.value.items],
      nextCursor: next.value.nextCursor,
      after: first,
    });
  };
  return {
    ...response,
    error: error ?? moreError,
    items: first && [...first.items, ...(isCurrent ? rest.items : [])],
    more: cursor === null ? null : () => void more(),
  };
}
