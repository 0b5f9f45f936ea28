import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it } from '@jest/globals';
import { Upload, type UploadedList } from './upload.js';

it('an upload fails if storing a chunk throws while the next one is still arriving', async () => {
  const list: UploadedList<string> = {
    columns: [{ name: 'code', rule: { headings: 'code' } }],
    read: ([value]) => ({ value: value! }),
    chunkMax: 1_000,
    inFlightMax: 2,
    store: () => Promise.reject(new Error('a bug')),
  };
  async function* slowFile(): AsyncIterable<Buffer> {
    yield Buffer.from(Array.from({ length: 1_000 }, (_, nth) => `{"code":"A${nth}"}\n`).join(''));
    await nextTurn();
  }
  const upload = new Upload(list, { type: 'application/x-ndjson', encoding: 'utf-8' });
  await expect(upload.run(slowFile())).rejects.toThrow('a bug');
});
