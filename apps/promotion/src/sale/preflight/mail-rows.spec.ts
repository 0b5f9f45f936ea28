import { expect, it } from '@jest/globals';
import { draftSale } from '../../support/sale-samples.js';
import { soundFacts } from '../../support/sound-facts.js';
import type { Sale } from '../sale.js';
import type { MailFacts } from './mail-rows.js';
import { preflight } from './preflight.js';

const sale = draftSale();
const units = sale.items.reduce((sum, { quota }) => sum + quota, 0);
const lists = { reminders: 100, roomForReminders: 100, roomForResults: 50 };
const sound: MailFacts = { sendsMail: true, isDown: false, lists, entries: units + 50 };

/** The warning of each row about mail. */
function warningsOf(changes: Partial<MailFacts>, checked: Sale = sale): Record<string, string | undefined> {
  const { rows } = preflight(checked, soundFacts(checked, { mail: { ...sound, ...changes } }), sale.opensAtMs - 1);
  const aboutMail = rows.filter(({ check }) => check.endsWith('mail'));
  expect(aboutMail.filter(({ ok }) => !ok)).toEqual([]);
  return Object.fromEntries(aboutMail.map(({ check, warning }) => [check, warning]));
}

it('lists that just fit get no warning', () => {
  expect(warningsOf({})).toStrictEqual({ mail: undefined, 'bulk-mail': undefined });
});

it.each([
  [{ isDown: true }, 'mail', 'Emails are delayed'],
  [{ lists: { ...lists, reminders: 101 } }, 'bulk-mail', 'Only 100 of 101 reminders'],
  [{ entries: units + 51 }, 'bulk-mail', 'Only 50 of 51 entrants'],
])('%j is a warning', (changes, check, text) => {
  expect(warningsOf(changes)).toEqual({ [check]: expect.stringContaining(text) });
});

it('a platform without mail is a warning only for a shop with terms', () => {
  const noMail = { sendsMail: false, lists: null };
  const withTerms = { ...sale, shop: { termsUrl: 'https://shop.example/terms' } } as Sale;
  expect(warningsOf(noMail)).toStrictEqual({});
  expect(warningsOf(noMail, withTerms)).toEqual({ mail: expect.stringContaining('are not confirmed') });
});

it('a first-come sale has no winners to notify', () => {
  const facts = soundFacts(sale, { mail: { ...sound, sendsMail: false } });
  const hasRow = (checked: Sale) => preflight(checked, facts, 0).rows.some(({ check }) => check === 'winners');
  expect([hasRow(sale), hasRow({ ...sale, firstCome: true })]).toEqual([true, false]);
});

const checkoutUrl = 'https://shop.example/{orderId}';

it.each<[Partial<MailFacts>, object, string]>([
  [{ sendsMail: false }, {}, 'winners-not-notified'],
  [{ sendsMail: false }, { notifiesWinners: true }, 'passed'],
  [{ sampled: 3, unreachable: 1 }, {}, 'entrants-without-email'],
  [{ lacksAddresses: true }, { checkoutUrl }, 'no-email-seen'],
  [{ lacksAddresses: true, sampled: 3, unreachable: 0 }, { checkoutUrl }, 'passed'],
  [{ lacksAddresses: true }, {}, 'passed'],
])('with %j and the shop %j, the row about winners says %s', (changes, shop, reason) => {
  const checked = { ...sale, shop: { name: 'Lantern', ...shop } };
  const { rows } = preflight(checked, soundFacts(checked, { mail: { ...sound, ...changes } }), sale.opensAtMs - 1);
  expect(rows.find(({ check }) => check === 'winners')).toMatchObject({ ok: true, reason });
});
