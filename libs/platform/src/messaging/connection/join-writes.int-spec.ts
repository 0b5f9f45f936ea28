import type { Socket } from 'node:net';
import { expect, it, jest } from '@jest/globals';
import { eventually } from '../../support/eventually.js';
import { testUrl } from '../../support/messaging-harness.js';
import { AmqpConnection } from './amqp-connection.js';

// Without this, everything would still work, only with more CPU time. So no other test would fail.
it('a connection to the broker sends the messages of one callback in one system call', async () => {
  const connection = new AmqpConnection(testUrl('TEST_AMQP_URL'), 'join-writes');
  connection.start();
  try {
    const model = await eventually(() => connection.model ?? Promise.reject(new Error('not connected')));
    const channel = await model.createChannel();
    const { stream: socket } = model.connection as unknown as { stream: Socket };
    const single = jest.spyOn(socket, '_write');
    const joined = jest.spyOn(socket, '_writev');
    // No queue has this name, so the broker drops the messages.
    for (const text of ['a', 'b', 'c']) channel.publish('', 'join-writes.nowhere', Buffer.from(text));
    await eventually(() => expect(single.mock.calls.length + joined.mock.calls.length).toBeGreaterThan(0));
    expect(single).not.toHaveBeenCalled();
    expect(joined.mock.calls.map(([chunks]) => chunks.length)).toEqual([3]);
  } finally {
    await connection.close();
  }
});
