import { Writable } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it } from '@jest/globals';
import { joinWrites } from './join-writes.js';

it('what one callback writes is sent together, in its sequence, and before the next turn of the event loop', async () => {
  const sent: string[] = [];
  const socket = new Writable({
    writev: (chunks, done) => {
      sent.push(chunks.map(({ chunk }) => String(chunk)).join(''));
      done();
    },
  });
  joinWrites(socket);
  for (const parts of ['abc', 'd', 'ef']) {
    for (const part of parts) socket.write(Buffer.from(part));
    await nextTurn();
  }
  expect(sent).toEqual(['abc', 'd', 'ef']);
});
