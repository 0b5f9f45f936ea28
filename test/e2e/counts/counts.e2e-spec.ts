import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';

import { Api, expectStatus, type Buyer } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import { startPlatform, type Platform } from '../../support/platform.js';
import { Stepper } from './stepper.js';
import { countsOf, differences, proposeTable, readTable, type Table } from './table.js';

/** After this time, each job has finished what the start and the new sale left for it. */
const calmAfterMs = 20_000;
/** The test takes thousands of small steps, and each waits for a CPU on a busy machine. */
const hungAfterMs = 600_000;

describe('promise: no change adds a call to a server unnoticed', () => {
  const stepper = new Stepper();
  let platform: Platform;
  let api: Api;
  let saleId: string;
  let items: { itemId: string; quantity: number }[];

  beforeAll(async () => {
    // The stepper waits for every message, and a lost link loses some. The shared broker drops links while other platforms declare queues.
    platform = await startPlatform({ privateServers: ['rabbitmq'], serviceEnv: () => stepper.listen() });
    api = new Api(platform.run);
    const closesAt = new Date(Date.now() + 86_400_000).toISOString();
    const sale = await api.armedSale([{ quota: 3 }], { closesAt, limits: { perAccount: 1 } });
    saleId = sale.id;
    items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
    await eventually(async () => expect(await api.audit(saleId)).toMatchObject({ verdict: 'clean' }));
  });
  afterAll(async () => {
    await platform?.stop();
    stepper.close();
  });

  async function purchase(buyer: Buyer): Promise<void> {
    const { reservationId } = expectStatus(202, await stepper.respond(buyer.reserve(saleId, items)));
    const { redirectUrl } = expectStatus(201, await stepper.respond(buyer.startPayment(reservationId)));
    const before = stepper.calls.length;
    expect(await buyer.settle(redirectUrl, { outcome: 'capture' })).toBe(202);
    await stepper.until(() => stepper.calls.slice(before).some(({ name }) => name === 'order.paid'));
  }

  async function refusal(buyer: Buyer, code: string): Promise<void> {
    expect((await stepper.respond(buyer.reserve(saleId, items))).body).toMatchObject({ code });
  }

  it(
    'makes the calls of counts.json for an idle minute, a purchase and a refusal',
    async () => {
      const counted: Table = {};
      const count = async (scene: string, play: () => Promise<unknown>): Promise<void> => {
        counted[scene] = countsOf(await stepper.record(play));
      };
      await stepper.stopClock();
      await stepper.pass(calmAfterMs);
      await count('an idle minute with one open sale', () => stepper.pass(60_000));

      await purchase(api.buyer()); // The first purchase fills the caches.
      const buyer = api.buyer();
      await count('a purchase', () => purchase(buyer));
      await count('a refusal at the limit of an account', () => refusal(buyer, 'LIMIT_REACHED'));
      await purchase(api.buyer());
      await count('a refusal when sold out', () => refusal(api.buyer(), 'SOLD_OUT'));

      const command = proposeTable(counted);
      const changes = differences(readTable(), counted);
      if (changes.length > 0) changes.push(`If this is intended, run: ${command}`);
      expect(changes.join('\n')).toBe('');
    },
    hungAfterMs,
  );
});
