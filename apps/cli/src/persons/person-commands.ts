import { command, type Command, type Parameter } from '../command/command.js';
import { auditReason } from '../command/options.js';
import { timelineLines, unpaidLine } from './timeline-lines.js';

const account: Parameter = { name: 'account', about: "the person's account id" };

export const personCommands: readonly Command[] = [
  command({
    name: 'person explain',
    about: 'what happened to a person and why: the newest orders, or everything in one sale',
    operation: 'tellPerson',
    parameters: [account],
    options: [{ flags: '--sale <id>', about: 'only this sale, also if the person got nothing' }],
    async run({ gateway, args: [accountId], options }) {
      const timeline = await gateway.call('tellPerson', { path: { accountId }, query: { saleId: options.sale } });
      return { value: timeline, lines: timelineLines(timeline) };
    },
  }),
  command({
    name: 'person reset-unpaid',
    about: 'let an account reserve again that has abandoned too many reservations in a sale',
    operation: 'resetUnpaidReservations',
    parameters: [account, { name: 'sale', about: "the sale's id" }],
    options: [auditReason],
    async run({ gateway, args: [accountId, saleId], options: { reason } }) {
      const counts = await gateway.call('resetUnpaidReservations', { path: { accountId }, body: { saleId, reason } });
      return { value: counts, lines: [unpaidLine(counts)] };
    },
  }),
  command({
    name: 'person end-logins',
    about: 'log a buyer out on all devices, such as a lost phone; the buyer can log in again at once',
    operation: 'endLogins',
    parameters: [account],
    options: [auditReason],
    async run({ gateway, args: [accountId], options: { reason } }) {
      await gateway.call('endLogins', { path: { accountId }, body: { reason } });
      return { value: { accountId }, lines: [`${accountId} is logged out everywhere`] };
    },
  }),
  command({
    name: 'person export',
    about: 'everything that the platform has stored about an account, as JSON',
    operation: 'exportPerson',
    parameters: [account],
    options: [
      {
        flags: '--this-address',
        about: "leave out spellings with another +tag or other dots, if they may be somebody else's",
      },
    ],
    async run({ gateway, args: [accountId], options }) {
      const query = { match: options.thisAddress && 'address' } as const;
      const found = await gateway.call('exportPerson', { path: { accountId }, query });
      return { value: found, lines: [JSON.stringify(found, null, 2)] };
    },
  }),
  command({
    name: 'person erase',
    about: 'remove an account from everything that is stored; orders and proofs keep a pseudonym',
    details: ['Refused while a sale, an order or a refund needs the data. See docs/operate/staff.md#a-persons-data.'],
    operation: 'erasePerson',
    parameters: [account],
    options: [
      {
        flags: '--abandon',
        about: 'also if orders still owe goods, which are then not shipped, or have unused vouchers',
      },
    ],
    confirm: ([accountId]) => `erase ${accountId}`,
    async run({ gateway, args: [accountId], options }) {
      const query = { unfinished: options.abandon && 'abandon' } as const;
      const erased = await gateway.call('erasePerson', { path: { accountId }, query });
      const kept = erased.kept.map(({ place, reason }) => `kept in ${place}: ${reason}`);
      // A platform of an earlier release does not send `underPseudonym`.
      const renamed = (erased.underPseudonym ?? []).map(
        ({ place, reason }) => `under a pseudonym in ${place}: ${reason}`,
      );
      return { value: erased, lines: [`${erased.accountId} is erased`, ...kept, ...renamed] };
    },
  }),
];
