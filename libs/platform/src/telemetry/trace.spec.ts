import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import type { Span, SpanParent, Tracer } from './span.js';
import { resumed, served, together, traced, traceWith } from './trace.js';
import { aside, currentWork, partOf, workFields, workFor, workHeaders, type Work } from './work.js';

const internal = { kind: 'internal' } as const;
const start = () => internal;

describe('work for several requests at once', () => {
  const seenBy = (...ids: (string | undefined)[]) =>
    together(
      ids.map((id) => (id === undefined ? undefined : workFor(id))),
      'batch',
      start,
      async () => workFields(),
    );

  it('has a request id only if all belong to the same request', async () => {
    expect(await seenBy('a')).toEqual({ requestId: 'a' });
    expect(await seenBy('a', 'a')).toEqual({ requestId: 'a' });
    expect(await seenBy('a', 'b')).toEqual({});
    expect(await seenBy('a', undefined)).toEqual({});
    expect(await seenBy(undefined, 'a')).toEqual({});
    expect(await seenBy()).toEqual({});
  });

  it('does not get the id of the request that starts it', async () => {
    expect(await partOf(workFor('a'), () => seenBy('b', 'c'))).toEqual({});
  });
});

describe('with a tracer', () => {
  /** The ended spans, in the order of their ends: name, parent, links. */
  let ended: string[];
  let sampled: boolean;

  const nameOf = (parent: SpanParent): string => (typeof parent === 'string' ? parent : parent.traceparent);
  function span(name: string, parent = '', others: readonly SpanParent[] = []): Span {
    const notes: string[] = others.map((other) => `with ${nameOf(other)}`);
    return {
      traceId: 'trace',
      traceparent: name,
      set: () => undefined,
      link: (to) => {
        notes.push(`linked to ${to.traceparent}`);
      },
      fail: (error) => {
        notes.push(`failed: ${(error as Error).name}`);
      },
      end: () => {
        ended.push([`${name}${parent && ` after ${parent}`}`, ...notes].join(', '));
      },
    };
  }
  const tracer: Tracer = {
    begin: (name) => (sampled ? span(name) : undefined),
    samples: () => sampled,
    root: (name) => span(name),
    next: (name, _start, parent, others) => span(name, nameOf(parent), others),
  };

  beforeEach(() => {
    ended = [];
    sampled = true;
    traceWith(tracer);
  });
  afterEach(() => void traceWith(undefined));

  it('a request is a tree of steps, and its log lines and messages carry the trace', async () => {
    const headers = await served('r', 'request', start, () =>
      traced('ask', internal, async () => {
        await Promise.resolve();
        return workHeaders();
      }),
    );
    expect(headers).toEqual({ requestId: 'r', traceparent: 'ask' });
    expect(ended).toEqual(['ask after request', 'request']);
  });

  it('continues in another service', async () => {
    await resumed({ requestId: 'r', traceparent: 'ask' }, 'answer', internal, () =>
      traced('query', internal, async () => expect(workFields()).toEqual({ requestId: 'r', traceId: 'trace' })),
    );
    expect(ended).toEqual(['query after answer', 'answer after ask']);
  });

  it('a request that is not sampled records nothing, in any service', async () => {
    sampled = false;
    const headers = await served('r', 'request', start, () => traced('ask', internal, async () => workHeaders()));
    await resumed(headers, 'answer', internal, () =>
      traced('query', internal, () => together([currentWork()], 'batch', start, async () => undefined)),
    );
    expect([headers, ended]).toEqual([{ requestId: 'r' }, []]);
  });

  it('work without a request has no trace', async () => {
    await traced('query', internal, async () => undefined);
    await aside(() => traced('query', internal, async () => undefined));
    expect(ended).toEqual([]);
  });

  it('a batch belongs to the first trace and is linked with the others', async () => {
    const works: (Work | undefined)[] = [];
    await Promise.all(
      ['a', 'b', 'c'].map((id) =>
        served(id, id, start, async () => {
          works.push(currentWork());
          if (id === 'c') await together([workFor('unsampled'), ...works], 'vector', start, async () => undefined);
        }),
      ),
    );
    expect(ended.find((line) => line.startsWith('vector'))).toBe('vector after a, with b, with c');
    await together([{}, { traceparent: 'x' }, { traceparent: 'y' }], 'batch', start, async () => undefined);
    expect(ended.at(-1)).toBe('batch after x, with y');
  });

  it('a failure is marked, and thrown again', async () => {
    await expect(served('r', 'request', start, () => Promise.reject(new TypeError('of alice')))).rejects.toThrow(
      'of alice',
    );
    expect(ended).toEqual(['request, failed: TypeError']);
  });
});
