import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { FakeRobot } from '@floodgate/platform/testing';
import { randomBytes } from 'node:crypto';
import { Client } from 'pg';
import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { secretsOf, sharedPlatform, type Platform } from '../support/platform.js';

const patiently = { timeoutMs: 90_000 };

describe('promise: the team gets each alert and sale summary once, through the channels it configured', () => {
  let platform: Platform;
  let api: Api;
  let feishu: FakeRobot;
  let dingtalk: FakeRobot;
  beforeAll(async () => {
    [feishu, dingtalk] = await Promise.all([FakeRobot.start('feishu'), FakeRobot.start('dingtalk')]);
    platform = await sharedPlatform();
    api = new Api(platform.run);
    await forgetOtherSales();
    const save = async (name: string, kind: string, { url, secret: key }: FakeRobot, hears: string[]) =>
      expectStatus(200, await api.admin('operator', 'PUT', `/channels/${name}`, { kind, url, secret: key, hears }));
    await save('sales-room', 'feishu', feishu, ['digests']);
    await save('on-call', 'dingtalk', dingtalk, ['alerts']);
  });
  afterAll(async () => {
    for (const name of ['sales-room', 'on-call']) await api?.admin('operator', 'DELETE', `/channels/${name}`);
    await platform?.stop();
    await feishu?.stop();
    await dingtalk?.stop();
  });

  /** Prevents summaries of sales of earlier test files. A chat robot does not accept so many messages. */
  async function forgetOtherSales(): Promise<void> {
    const database = new Client({ connectionString: platform.run.postgres.url });
    await database.connect();
    await database.query('UPDATE notification.digest_sale SET done = true');
    await database.end();
  }

  it('the team gets a summary when a sale opens, when it is sold out, and when it ends', async () => {
    const sale = await api.armedSale([{ quota: 2 }], { paymentWindowSeconds: 3_600 });
    const summaries = () => feishu.texts.join('\n');
    const titles = () => summaries().match(/(?:OPEN|on sale|SOLD OUT|ENDED): .*/g);
    await eventually(() => expect(titles()).toEqual(['OPEN: Test sale']), patiently);
    const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
    for (let unit = 0; unit < 2; unit++) {
      const buyer = api.buyer();
      const { reservationId } = expectStatus(202, await buyer.reserve(sale.id, items)) as { reservationId: string };
      await buyer.until(reservationId, ['ORDERED']);
    }
    await eventually(() => expect(titles()).toEqual(['OPEN: Test sale', 'SOLD OUT: Test sale']), patiently);
    expectStatus(200, await api.admin('operator', 'POST', `/sales/${sale.id}/close`));
    await eventually(
      () => expect(titles()).toEqual(['OPEN: Test sale', 'SOLD OUT: Test sale', 'ENDED: Test sale']),
      patiently,
    );
    expect(summaries()).toContain(`reserved 2, ordered 2, paid 0, awaiting payment 2, released 0\n`);
    expect(summaries()).toContain(`0 of 2 units remain\n`);
    expect(summaries()).toContain(`${platform.run.gatewayUrl}/v1/admin/sales/${sale.id}/report`);
  });

  it('the internal port accepts an alert only with the secret, and the team gets it once', async () => {
    const { alerts: secret } = secretsOf(platform);
    const { internalUrl } = platform.run.services.find(({ name }) => name === 'notification')!;
    const alerts = [
      {
        status: 'firing',
        labels: { alertname: 'BuyersFailing', severity: 'page' },
        annotations: { summary: 'Redis does not answer' },
        startsAt: '2026-11-28T10:00:00Z',
        fingerprint: randomBytes(16).toString('hex'),
      },
    ];
    const post = (authorization: string) =>
      fetch(`${internalUrl}/alerts`, {
        method: 'POST',
        headers: { authorization, 'content-type': 'application/json' },
        body: JSON.stringify({ version: '4', alerts }),
      });
    expect((await post('Bearer guessed')).status).toBe(401);
    expect([(await post(`Bearer ${secret}`)).status, (await post(`Bearer ${secret}`)).status]).toEqual([200, 200]);
    await eventually(
      () =>
        expect(dingtalk.texts).toEqual([
          'FIRING page: BuyersFailing\nRedis does not answer\nsince 2026-11-28T10:00:00.000Z',
        ]),
      patiently,
    );
    expect(feishu.texts.join('\n')).not.toContain('BuyersFailing');
    expect((await fetch(`${platform.run.gatewayUrl}/alerts`, { method: 'POST' })).status).toBe(404);
  });
});
