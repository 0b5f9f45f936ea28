import { beforeAll, expect, it } from '@jest/globals';
import type { ReceivedMail } from '../../../tools/local-platform/src/mailbox/mailbox-page.js';
import { Api, expectStatus } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import type { Platform } from '../../support/platform.js';

const inMinutes = (count: number): string => new Date(Date.now() + count * 60_000).toISOString();
const patiently = { timeoutMs: 30_000 };

export function reminderTests(platformOf: () => Platform): void {
  let platform: Platform;
  beforeAll(() => {
    platform = platformOf();
  });

  const mailsTo = async (name: string): Promise<ReceivedMail[]> =>
    (await (await fetch(`${platform.run.mailbox!.url}/mails?to=${name}@buyers.example`)).json()) as ReceivedMail[];
  const subjectsOf = async (name: string): Promise<string[]> => (await mailsTo(name)).map(({ subject }) => subject);

  it('for a sale that is not armed yet, and is then withdrawn', async () => {
    const api = new Api(platform.run);
    const input = api.saleInput([{}], { opensAt: inMinutes(14), closesAt: inMinutes(60) });
    const { id } = expectStatus(201, await api.admin('merchant', 'POST', '/sales', input));
    expectStatus(200, await api.admin('merchant', 'POST', `/sales/${id}/submit`));
    expectStatus(200, await api.admin('approver', 'POST', `/sales/${id}/approve`));
    const path = `/v1/sales/${id}/reminder`;
    expect((await api.call('GET', `${path}-offer`)).body).toEqual({ available: true });
    expect((await api.call('PUT', path, { token: api.as('no-address', 'buyer') })).body.reason).toBe('no-address');
    const [ann, bob] = ['ann', 'bob'].map((name) => ({ token: api.as(`${name}@buyers.example`, 'buyer') }));
    const german = { language: 'en', translation: 'de' };
    expectStatus(200, await api.call('PUT', '/v1/me/messages', { ...bob, body: german }));
    for (const buyer of [ann, bob]) expectStatus(200, await api.call('PUT', path, buyer));
    const counts = async () => (await api.admin('merchant', 'GET', `/sales/${id}/reminders`)).body;
    await eventually(async () => expect(await counts()).toMatchObject({ waiting: 0, sent: 2 }), patiently);

    const [link] = /http\S+\/stop/.exec((await mailsTo('ann'))[0]!.text)!;
    expect(await (await fetch(link)).text()).toContain('<form');
    expect((await api.call('GET', path, ann)).body.state).toBe('sent');
    const body = new FormData();
    body.set('List-Unsubscribe', 'One-Click');
    expect(await (await fetch(link, { method: 'POST', body })).text()).toContain('You are unsubscribed');

    expectStatus(200, await api.admin('operator', 'POST', `/sales/${id}/withdraw`));
    const toBob = ['Aktion abgesagt: Test sale', 'Bald geht es los: Test sale'];
    await eventually(async () => expect(await subjectsOf('bob')).toEqual(toBob), patiently);
    expect(await subjectsOf('ann')).toEqual(['Opening soon: Test sale']);
  });
}
