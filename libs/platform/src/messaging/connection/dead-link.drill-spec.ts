/**
 * @seconds 32
 */
import { randomUUID } from 'node:crypto';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { eventually } from '../../support/eventually.js';
import { testUrl, withChannel } from '../../support/messaging-harness.js';
import { TcpProxy } from '../../support/tcp-proxy.js';
import { AmqpConnection, deadLinkMs } from './amqp-connection.js';

describe('a link that carries no more data', () => {
  const proxy = new TcpProxy(new URL(testUrl('TEST_AMQP_URL')));
  let connection: AmqpConnection;

  beforeEach(async () => {
    connection = new AmqpConnection(await proxy.start(), 'dead-link');
    connection.start();
  });

  afterEach(async () => {
    proxy.release();
    await connection.close();
    await proxy.stop();
  });

  it('is noticed by the service and by the broker within three heartbeats, and the messages of its consumers are free', () =>
    withChannel(async (others) => {
      const { queue } = await others.assertQueue(`test-${randomUUID()}`, { durable: false, expires: 2 * deadLinkMs });
      const consumer = await eventually(() => connection.model!.createChannel());
      const delivered = new Promise((resolve) => void consumer.consume(queue, resolve));
      others.sendToQueue(queue, Buffer.from('{}'));
      await delivered;
      proxy.silence();
      const detected = async (check: () => unknown): Promise<number> => {
        const silentSince = performance.now();
        await eventually(check, 2 * deadLinkMs);
        return performance.now() - silentSince;
      };
      const [service, broker] = await Promise.all([
        detected(() => expect(connection.model).toBeUndefined()),
        detected(async () => expect((await others.checkQueue(queue)).messageCount).toBe(1)),
      ]);
      expect(service).toBeLessThan(deadLinkMs + 4_000);
      expect(broker).toBeLessThan(deadLinkMs + 4_000);
    }));
});
