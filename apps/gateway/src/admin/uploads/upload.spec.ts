import { Readable } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it } from '@jest/globals';
import { StreamedBody } from '../../http/streamed-body.js';
import { Upload, uploadBytesMax, type UploadedList } from './upload.js';
import { Uploads } from './uploads.js';

const list: UploadedList<string> = {
  columns: [{ name: 'code', rule: { headings: 'code' } }],
  read: ([value]) => ({ value: value! }),
  chunkMax: 1_000,
  inFlightMax: 2,
  store: () => Promise.reject(new Error('a bug')),
};

it('an upload fails if storing a chunk throws while the next one is still arriving', async () => {
  async function* slowFile(): AsyncIterable<Buffer> {
    yield Buffer.from(Array.from({ length: 1_000 }, (_, nth) => `{"code":"A${nth}"}\n`).join(''));
    await nextTurn();
  }
  const upload = new Upload(list, { type: 'application/x-ndjson', encoding: 'utf-8' });
  await expect(upload.run(slowFile())).rejects.toThrow('a bug');
});

it.each([
  ['declares too many bytes, before any is read', () => [Buffer.from('code\nA1')], uploadBytesMax + 1],
  // Uninitialised memory that nobody reads costs nothing.
  [
    'declares no length, once it passes the limit',
    () => [Buffer.from('code'), Buffer.allocUnsafe(uploadBytesMax - 3)],
    0,
  ],
])('an upload is refused if it %s', async (_, chunks, declaredBytes) => {
  const body = new StreamedBody('text/csv', 'utf-8', Readable.from(chunks()), declaredBytes);
  expect(await new Uploads().run(list, body)).toMatchObject({ code: 'PAYLOAD_TOO_LARGE', reason: 'body-too-large' });
});
