import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { switchNames, type Actor, type ResponseOf, type RequestOf, type SwitchView } from '@floodgate/contracts';
import { Database, type RequestClient } from '@floodgate/platform';
import { callOf, eventually, startService, type RunningService } from '@floodgate/platform/testing';
import { AppModule } from '../app.module.js';
import { auditEntriesAbout } from '../support/audit-entries-about.js';

const operator: Actor = { accountId: 'operator-1', roles: ['operator'] };
const name = 'streams.per-account-max';

let service: RunningService;
let client: RequestClient;
beforeAll(async () => {
  service = await startService((urls) => AppModule.with(urls));
  client = service.client;
});
afterAll(() => service.stop());

const set = (value: unknown, of: string = name, actor = operator) =>
  client.request('set-switch', { actor, name: of, value });
const trail = async (of: string) =>
  (await auditEntriesAbout(service, of)).map(({ accountId, action, before, after }) => ({
    accountId,
    action,
    before,
    after,
  }));
const heard = () => service.heard.flatMap((one) => (one.name === 'switches.changed' ? [one.body] : []));

describe('switches', () => {
  it('have their defaults until an operator sets them, and are listed page by page', async () => {
    const seen: SwitchView[] = [];
    for (let cursor: string | null = null; ;) {
      const call: RequestOf<'listSwitches'> = callOf({ query: { limit: 4, cursor } });
      const page: ResponseOf<'listSwitches'> = await client.request('listSwitches', call);
      if (!page.ok) throw new Error(page.detail);
      seen.push(...page.value.items);
      cursor = page.value.nextCursor;
      if (cursor === null) break;
    }
    expect(seen.map((one) => one.name)).toEqual(switchNames.toSorted());
    expect(seen.every((one) => one.value === one.default && one.changedAt === null && one.meaning !== '')).toBe(true);
    expect(await client.request('listSwitches', callOf({ query: { limit: 4, cursor: 'made up' } }))).toMatchObject({
      code: 'INVALID_REQUEST',
    });
  });

  it('are set with an entry in the audit log and an event; the same value again changes nothing', async () => {
    const before = await client.request('read-switches', {});
    expect(await set(3)).toMatchObject({
      ok: true,
      value: { name, value: 3, default: 10, min: 1, max: 1_000, changedBy: 'operator-1' },
    });
    expect(await client.request('getSwitch', callOf({ path: { name } }))).toMatchObject({ value: { value: 3 } });
    const after = await client.request('read-switches', {});
    expect(after).toEqual({ version: expect.any(Number), values: { ...before.values, [name]: 3 } });
    expect(after.version).toBeGreaterThan(before.version);
    await eventually(() => expect(heard().at(-1)).toEqual(after));
    expect(await set(3)).toMatchObject({ ok: true, value: { value: 3 } });
    expect(await client.request('read-switches', {})).toEqual(after);
    expect(await set(4)).toMatchObject({ ok: true, value: { value: 4 } });
    expect(await trail(name)).toEqual([
      { accountId: 'operator-1', action: 'set-switch', before: { value: 10 }, after: { value: 3 } },
      { accountId: 'operator-1', action: 'set-switch', before: { value: 3 }, after: { value: 4 } },
    ]);
  });

  it('that are set at the same time all get their new values', async () => {
    const changes = [
      ['payments.enabled', false],
      ['entry-tokens.enabled', false],
      ['limits.ip.burst', 7],
      ['limits.account.burst', 8],
    ] as const;
    await Promise.all(changes.map(([of, value]) => set(value, of)));
    expect(await client.request('read-switches', {})).toMatchObject({ values: Object.fromEntries(changes) });
  });

  it('keep the newer values of a gateway after a backup was restored, until an operator sets them', async () => {
    const of = 'reservations.enabled';
    await set(false, of);
    const known = await client.request('read-switches', {});
    const database = service.get(Database);
    await database.query("DELETE FROM switch WHERE name = 'reservations.enabled'");
    expect(await client.request('getSwitch', callOf({ path: { name: of } }))).toMatchObject({ value: { value: true } });
    const responses = await Promise.all([1, 2].map(() => client.request('read-switches', { known })));
    for (const { version, values } of responses) {
      expect(values).toEqual(known.values);
      expect(version).toBeGreaterThan(known.version);
    }
    expect(await client.request('getSwitch', callOf({ path: { name: of } }))).toMatchObject({
      value: { value: false },
    });
    await set(true, of);
    expect((await client.request('read-switches', { known })).values).toMatchObject({ [of]: true });
  });

  it('refuse unknown names, values out of bounds, and accounts that are not operators', async () => {
    expect(await set(1, 'no.such-switch')).toMatchObject({ code: 'NOT_FOUND' });
    expect(await set(1, 'toString')).toMatchObject({ code: 'NOT_FOUND' });
    expect(await client.request('getSwitch', callOf({ path: { name: 'no.such-switch' } }))).toMatchObject({
      code: 'NOT_FOUND',
    });
    for (const value of [0, 1_001, 2.5, '3', true, null]) {
      expect(await set(value)).toMatchObject({
        code: 'INVALID_REQUEST',
        extra: { errors: [{ path: '/value', message: 'must be an integer from 1 to 1000' }] },
      });
    }
    expect(await set(1, 'streams.enabled')).toMatchObject({
      code: 'INVALID_REQUEST',
      detail: 'streams.enabled must be true or false.',
    });
    expect(await set(5, name, { accountId: 'a', roles: ['auditor'] })).toMatchObject({ code: 'FORBIDDEN' });
  });
});
