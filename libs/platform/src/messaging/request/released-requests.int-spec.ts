import { accept, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Controller } from '@nestjs/common';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { connect, type Channel, type ChannelModel } from 'amqplib';
import { borrowNamespace, type BorrowedNamespace } from '../../support/borrowed-namespace.js';
import { eventually } from '../../support/eventually.js';
import { FallbackListeners } from '../../support/fallback-listeners.js';
import { callOf } from '../../support/forwarded-call.js';
import { MessagingHarness, testUrl } from '../../support/messaging-harness.js';
import { BrokerNames, declareRequestQueue } from '../connection/topology-declaration.js';
import { Answers } from '../consume/handler-decorators.js';
import { FallbackServer } from '../fallback/fallback-server.js';
import { presence } from './request.client.js';
import { encode, sendReply } from './request-responder.js';

const actor = { accountId: 'ann', roles: ['operator'] };
const call = callOf<RequestOf<'removeChannel'>>({ actor, path: { name: 'on-call' } });
const released = { actor, name: 'on-call' };
const received: unknown[] = [];

@Controller()
class NewService {
  @Answers('removeChannel')
  remove(request: RequestOf<'removeChannel'>): ResponseOf<'removeChannel'> {
    received.push(request);
    return accept(null);
  }
}

let borrowed: BorrowedNamespace;
let listeners: FallbackListeners;
let gateway: MessagingHarness;
let service: MessagingHarness;
let connection: ChannelModel;
let channel: Channel;

beforeAll(async () => {
  borrowed = await borrowNamespace();
  listeners = await FallbackListeners.start('notification');
  const options = { namespace: borrowed.name, fallback: listeners.options };
  gateway = await (await MessagingHarness.start({ ...options, service: 'gateway' })).ready();
  service = await (await MessagingHarness.start({ ...options, service: 'new', controllers: [NewService] })).ready();
  listeners.serve('notification', service.app);
  connection = await connect(testUrl('TEST_AMQP_URL'));
  channel = await connection.createChannel();
});
afterAll(async () => {
  await connection.close();
  await Promise.all([gateway.close(), service.close(), listeners.stop()]);
  await borrowed.giveBack();
});

describe('a forwarded operation during a rolling update', () => {
  it('reaches a new service from an old gateway', async () => {
    const exchange = new BrokerNames(borrowed.name).exchange('answerers');
    channel.publish(exchange, 'notification.requests', Buffer.from(JSON.stringify(released)), {
      type: 'remove-channel',
    });
    await eventually(() => expect(received).toEqual([{ ...call, nowMs: 0 }]));
  });

  it('goes to each instance in the form that it understands', async () => {
    const atOld: unknown[] = [];
    const queue = await declareRequestQueue(channel, new BrokerNames(borrowed.name), 'notification.requests');
    await channel.consume(queue, (message) => {
      const { properties, content } = message!;
      if (properties.type === presence) return sendReply(channel, properties, encode({ value: queue }));
      atOld.push([properties.type, JSON.parse(content.toString())]);
      sendReply(channel, properties, encode({ value: accept(null) }));
    });
    await eventually(async () => {
      await gateway.client.request('removeChannel', call);
      expect(atOld).toContainEqual(['remove-channel', released]);
      expect(received).toContainEqual(call);
    });
  });

  it('is sent again by HTTP under its released name, if the service does not know the operation', async () => {
    const server = service.app.get(FallbackServer, { strict: false });
    const names: string[] = [];
    const execute = server['execute'].bind(server);
    // The first request meets an old instance, and the second a new one.
    server['execute'] = (request) =>
      names.push(request.name) === 1 ? Promise.reject(new Error('this service does not answer it')) : execute(request);
    received.length = 0;
    expect(await gateway.client.fallback.request('removeChannel', JSON.stringify(call), 3_000)).toEqual(accept(null));
    expect([names, received]).toEqual([['removeChannel', 'remove-channel'], [{ ...call, nowMs: 0 }]]);
  });
});
