import { setImmediate as turn } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import { aside, currentWork, partOf, wholeOf, workFields, workFor } from './work.js';

describe('the work for a request', () => {
  it('keeps its request id across awaits, even while other requests are served', async () => {
    const seen = await Promise.all(
      ['a', 'b'].map((id) =>
        wholeOf(workFor(id), async () => {
          await turn();
          return workFields();
        }),
      ),
    );
    expect(seen).toEqual([{ requestId: 'a' }, { requestId: 'b' }]);
    expect(workFields()).toEqual({});
  });

  it('ends with the request: a loop that it started has no id', async () => {
    let later: Promise<unknown> | undefined;
    await wholeOf(workFor('a'), async () => {
      later = turn().then(workFields);
    });
    expect(await later).toEqual({});
  });

  it('also ends when the request fails', async () => {
    const work = workFor('a');
    await expect(wholeOf(work, () => Promise.reject(new Error('no')))).rejects.toThrow('no');
    expect(partOf(work, currentWork)).toBeUndefined();
  });

  it('does not include what runs in `aside`', () => {
    expect(partOf(workFor('a'), () => aside(workFields))).toEqual({});
  });
});
