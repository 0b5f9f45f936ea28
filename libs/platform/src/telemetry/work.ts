import { AsyncLocalStorage } from 'node:async_hooks';
import type { Span } from './span.js';

/**
 * The work for one request. It is over when the request is served: timers and loops that it has started continue, but
 * no longer belong to it.
 */
export interface Work {
  /** The id of the client's request, as in its response; absent for a batch of several requests, and for work without a request. */
  readonly requestId: string | undefined;
  /** The current step of the trace; absent if the trace is not recorded. */
  readonly span?: Span | undefined;
  over: boolean;
}

/** A valid request id, from a client or in a message. */
export const requestIdPattern = /^[A-Za-z0-9._-]{1,64}$/;

const works = new AsyncLocalStorage<Work | undefined>();

export const workFor = (requestId: string | undefined, span?: Span): Work => ({ requestId, span, over: false });

/** The current work; undefined outside of any request. */
export function currentWork(): Work | undefined {
  const work = works.getStore();
  return work?.over ? undefined : work;
}

/** Calls `run` as a part of `work`, which continues afterwards. */
export const partOf = <T>(work: Work | undefined, run: () => T): T => works.run(work, run);

/** Calls `run` as the whole of `work`, which is over afterwards. */
export async function wholeOf<T>(work: Work, run: () => Promise<T>): Promise<T> {
  try {
    return await works.run(work, run);
  } finally {
    work.over = true;
  }
}

/** Calls `run` outside of any request, for shared work that happens to be started by one request. */
export const aside = <T>(run: () => T): T => works.run(undefined, run);

/** The request id that all origins share; undefined if their ids differ, or if there is none. */
export function commonRequest(
  origins: readonly ({ requestId?: string | undefined } | undefined)[],
): string | undefined {
  const requestId = origins[0]?.requestId;
  return requestId !== undefined && origins.every((origin) => origin?.requestId === requestId) ? requestId : undefined;
}

/** The fields of every log line about the current work. */
export function workFields(): { requestId?: string; traceId?: string } {
  const work = currentWork();
  return {
    ...(work?.requestId === undefined ? {} : { requestId: work.requestId }),
    ...(work?.span ? { traceId: work.span.traceId } : {}),
  };
}

/** The headers of a request or a message that the current work sends. */
export function workHeaders(): { requestId?: string; traceparent?: string } {
  const work = currentWork();
  return {
    ...(work?.requestId === undefined ? {} : { requestId: work.requestId }),
    ...(work?.span ? { traceparent: work.span.traceparent } : {}),
  };
}
