import { expect } from '@jest/globals';
import type { CliOptions } from '../cli.js';
import { eventually } from '../eventually.js';
import { enteredRaffle, entriesOpenMs, type RaffleStage } from './raffle-cases.js';

type Cases = Record<string, () => Promise<void>>;
const domain = 'reseller.example';

/** The cases build on each other. They share a raffle whose list closes between the two sets, while other cases run. */
export function exclusionCases(stage: () => RaffleStage): { beforeDraw: Cases; afterDraw: Cases } {
  let saleId: string;
  let exclusionId: string;
  let merchant: CliOptions;
  const approver = { roles: ['approver'] };
  const out = async (args: string, options = merchant): Promise<string> => (await stage().ended(0, args, options)).out;

  const beforeDraw: Cases = {
    'sale groups': async () => {
      const { api, ended } = stage();
      const entrant = (accountId: string, address: string) => ({
        token: api.as(accountId, 'buyer'),
        headers: { 'x-forwarded-for': address },
      });
      const bots = [1, 2, 3, 4, 5].map((number) => `bot@shop${number}.${domain}`);
      saleId = await enteredRaffle(api, [
        entrant('fan@fans.example', '192.0.2.1'),
        ...bots.map((bot, at) => entrant(bot, `2001:db8:1:${at}::1`)),
      ]);
      const { merchantId } = (await ended(0, `sale show ${saleId} --json`)).json();
      merchant = { env: { FLOODGATE_TOKEN: api.as(merchantId, 'merchant') } };
      const groups = await out(`sale groups ${saleId}`);
      expect(groups).toMatch(/^6 entrants [^]*^domain +reseller\.example +5 +0\b.*\nnetwork +\w+ +5 +0\b/m);
      expect(await out(`sale groups ${saleId} ${/^network +(\w+)/m.exec(groups)![1]}`)).toBe(`${bots.join('\n')}\n`);
      await ended(1, 'sale groups no-such-sale');
    },
  };
  const afterDraw: Cases = {
    'sale entrant': async () => {
      expect(await out(`sale entrant ${saleId} FAN@fans.example`)).toMatch(/^outcome\b/m);
      expect(await out(`sale entrant ${saleId} nobody`)).toContain('has no entry or order');
    },
    'exclusions add': async () => {
      const { ended } = stage();
      const add = `exclusions add ${saleId} --domain`;
      await ended(2, `${add} ${domain}`, merchant);
      await ended(2, `${add} ${domain} --accounts ann --dry-run`, merchant);
      expect((await ended(1, `${add} gmail.com --dry-run`, merchant)).err).toContain('unrelated people');
      await eventually(async () => expect(await out(`${add} ${domain} --dry-run`)).toContain('once approved'), {
        timeoutMs: 2 * entriesOpenMs,
      });
      exclusionId = /exclusions approve \S+ (\S+)/.exec(
        await out(`${add} ${domain} --reason resells --cancel-unpaid`),
      )![1]!;
    },
    'exclusions list': async () =>
      expect(await out(`exclusions list --sale ${saleId} --pending`, approver)).toMatch(
        / pending +reseller\.example .* resells/,
      ),
    'exclusions approve': async () =>
      expect(await out(`exclusions approve ${saleId} ${exclusionId}`, approver)).toContain('is active'),
    'exclusions copy': async () => {
      const [opens, closes] = [1, 2].map((days) => new Date(Date.now() + days * 86_400_000).toISOString());
      const copy = `sale copy ${saleId} --opens ${opens} --closes ${closes} --units-planned --json`;
      const plain = JSON.parse(await out(`${copy} --drop-exclusions`));
      expect(await out(`exclusions copy ${plain.id} ${saleId}`)).toBe('copied 1 exclusion\n');
      const kept = JSON.parse(await out(copy));
      expect(await out(`exclusions list --sale ${kept.id}`)).toMatch(new RegExp(` active +reseller.* ${saleId}`));
    },
    'exclusions undo': async () =>
      expect(await out(`exclusions undo ${saleId} ${exclusionId} --reason club`)).toContain(`${exclusionId} --undo`),
    'exclusions reject': async () => {
      await stage().ended(1, `exclusions reject ${saleId} ${exclusionId}`, approver);
      expect(await out(`exclusions reject ${saleId} ${exclusionId} --undo`, approver)).toContain('is active');
    },
  };
  return { beforeDraw, afterDraw };
}
