import { expect } from '@jest/globals';
import { mailed } from '../operations/mail-operations.js';
import type { RecordsStage } from './records-cases.js';

const support = { roles: ['support'] };

/** The commands for mails, on a platform without a mail server. The cases build on each other. */
export function mailCases(
  stage: () => Pick<RecordsStage, 'api' | 'sql' | 'ended'>,
): Record<string, () => Promise<void>> {
  let id = '';
  return {
    'mails of-order': async () => {
      const { api, sql, ended } = stage();
      id = await mailed(api, sql);
      expect((await ended(0, `mails of-order ${id}`, support)).out).toMatch(/^paid +\w+ +sent +\d/m);
      expect((await ended(1, 'mails of-order no-such-order')).err).toContain('NOT_FOUND');
    },
    'mails of-person': async () => {
      expect((await stage().ended(0, 'mails of-person somebody', support)).out).toBe(
        'this buyer does not receive emails\n',
      );
    },
    'mails send-again': async () => {
      const { ended } = stage();
      expect((await ended(0, `mails send-again ${id} paid`, support)).out).toContain('is queued to be resent');
      expect((await ended(1, `mails send-again ${id} closed`, support)).err).toContain('no such email');
    },
    'mails preview': async () => {
      const { ended } = stage();
      const { out } = await ended(0, `mails preview paid --sale ${id.split('.')[0]} --language de`);
      expect(out).toMatch(/^subject +.*Item 1[^]*^Lieferadresse$/m);
      expect((await ended(1, 'mails preview postcard')).err).toContain('kind');
    },
    'mails test': async () => {
      const { ended } = stage();
      expect((await ended(1, 'mails test paid me@shop.example')).out).toContain('not sent (no-server)');
      expect((await ended(1, 'mails test paid me')).err).toContain('a single email address');
    },
  };
}
