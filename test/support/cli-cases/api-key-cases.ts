import { expect } from '@jest/globals';
import { randomUUID } from 'node:crypto';
import type { RecordsStage } from './records-cases.js';

/** The commands for keys. The cases build on each other. */
export function apiKeyCases(stage: () => Pick<RecordsStage, 'ended'>): Record<string, () => Promise<void>> {
  const name = `till-${randomUUID().slice(0, 8)}`;
  let key: { id: string; secret: string };
  const withKey = () => ({ env: { FLOODGATE_TOKEN: key.secret } });
  return {
    'keys create': async () => {
      const { ended } = stage();
      expect((await ended(2, `keys create ${name} --rights everything`)).err).toContain('read-orders, report-money');
      await ended(2, `keys create ${name} --rights ship --merchant another`);
      expect((await ended(1, `keys create ${name} --rights ship --expires soon`)).err).toContain('/expiresAt');
      const { out } = await ended(0, `keys create ${name} --rights read-orders --expires 2090-01-01T00:00:00Z`);
      key = { id: out.split(' ', 1)[0]!, secret: /shown only now: (\S+)/.exec(out)![1]! };
      await ended(0, 'events', withKey());
      expect((await ended(1, 'sale list', withKey())).err).toMatch(
        /needs the manage-sales or publish-sales or read-figures permission\. \(request/,
      );
    },
    'keys list': async () => {
      const { out } = await stage().ended(0, 'keys list');
      expect(out).toMatch(
        new RegExp(`^${key.id} +${name} +${key.secret.slice(-4)} +active +read-orders +20.* 2090-`, 'm'),
      );
      expect(out).not.toContain('fgk_');
    },
    'keys revoke': async () => {
      const { ended } = stage();
      expect((await ended(2, `keys revoke ${key.secret} --yes`)).err).not.toContain(key.secret);
      await ended(2, `keys revoke ${key.id}`);
      await ended(0, `keys revoke ${key.id} --yes`);
      expect((await ended(1, 'events', withKey())).err).toContain('UNAUTHENTICATED');
    },
  };
}
