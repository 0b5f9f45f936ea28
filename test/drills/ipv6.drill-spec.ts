/**
 * @seconds 60
 */
import type { AppProcess } from '@floodgate/platform/testing';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { Api, expectStatus } from '../support/api.js';
import { startPlatform, type OwnPlatform } from '../support/platform.js';
import { startSecondInstance } from '../support/second-instance.js';

const services = ['promotion', 'seckill', 'order', 'fulfilment', 'notification', 'gateway'];

describe('promise: the services work on IPv6', () => {
  const instances: AppProcess[] = [];
  let platform: OwnPlatform;
  beforeAll(async () => {
    platform = await startPlatform({});
  });
  afterAll(async () => {
    await Promise.all(instances.map((instance) => instance.stop()));
    await platform?.stop();
  });

  it.each(services)('%s passes its probes on the IPv6 loopback address', async (name) => {
    const instance = await startSecondInstance(platform.run, name, { HOST: '::1', INTERNAL_HOST: '::1' });
    instances.push(instance);
    const { port } = new URL(instance.internalUrl);
    for (const probe of ['livez', 'readyz']) expect((await fetch(`http://[::1]:${port}/${probe}`)).status).toBe(200);
  });

  it('a buyer with an IPv6 address pays for an order', async () => {
    const gatewayUrl = `http://[::1]:${new URL(platform.run.gatewayUrl).port}`;
    const api = new Api({ ...platform.run, gatewayUrl });
    const sale = await api.armedSale([{}]);
    const buyer = api.buyer();
    const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
    const { reservationId } = expectStatus(202, await buyer.reserveUntilDecided(sale.id, items));
    await buyer.until(reservationId, ['ORDERED']);
    expect(await buyer.pay(reservationId)).toMatchObject({ state: 'PAID' });
  });
});
