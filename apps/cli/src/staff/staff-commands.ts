import { listedRoles, type ListedRole } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import { limitOption } from '../command/options.js';
import { usageFailure } from '../failure.js';
import { pagedTable } from '../output/list.js';

const address = { name: 'address', about: 'the mail address; letter case is ignored' };

const merchantId = { name: 'merchant', about: 'the id of the merchant, as in its sales' };

export const rolesOption = {
  flags: '--roles <roles>',
  about: `comma-separated: ${listedRoles.join(', ')}`,
  required: true,
  parse: rolesIn,
} as const;

export const staffCommands: readonly Command[] = [
  command({
    name: 'staff list',
    about: 'the addresses that may log in by mail, with their roles',
    operation: 'listStaff',
    options: [limitOption],
    run: (call) =>
      pagedTable(call, 'listStaff', {}, [
        { head: 'address', cell: (member) => member.email },
        { head: 'roles', cell: (member) => member.roles.join(',') },
        { head: 'merchant', cell: (member) => member.merchantId ?? '' },
        { head: 'logins', cell: (member) => String(member.logins) },
        { head: 'in STAFF_OPERATORS', cell: (member) => (member.isFixedOperator ? 'yes' : 'no') },
      ]),
  }),
  command({
    name: 'staff set',
    about: 'list an address, or replace its roles',
    operation: 'saveStaffMember',
    parameters: [address],
    options: [rolesOption, { flags: '--merchant <id>', about: 'with the role merchant: for whom the person works' }],
    async run({ gateway, args: [email], options: { roles, merchant } }) {
      const body = { roles, merchantId: merchant ?? null };
      const member = await gateway.call('saveStaffMember', { path: { email }, body });
      const ofMerchant = member.merchantId === null ? '' : `, and works for ${member.merchantId}`;
      return { value: member, lines: [`${member.email} is ${member.roles.join(', ')}${ofMerchant}`] };
    },
  }),
  command({
    name: 'staff log-out',
    about: 'end all logins of an address, for example after a device was lost',
    operation: 'endStaffLogins',
    parameters: [address],
    async run({ gateway, args: [email] }) {
      await gateway.call('endStaffLogins', { path: { email } });
      return { value: { email }, lines: [`${email} is logged out everywhere, and can log in again`] };
    },
  }),
  command({
    name: 'staff remove',
    about: 'remove an address from the list, and end its logins',
    details: ['API keys that the person has made stay valid: see `floodgate keys list`.'],
    operation: 'removeStaffMember',
    parameters: [address],
    async run({ gateway, args: [email] }) {
      await gateway.call('removeStaffMember', { path: { email } });
      return { value: { email }, lines: [`${email} is removed; every gateway refuses its logins within two seconds`] };
    },
  }),
  command({
    name: 'staff allow-publishing',
    about: 'let a merchant publish, change, end and withdraw its sales without a second person',
    details: [
      'This holds for every person of the merchant, and for none of its API keys. See docs/operate/publish-alone.md.',
    ],
    operation: 'allowSelfPublishing',
    parameters: [merchantId],
    async run({ gateway, args: [id] }) {
      const value = await gateway.call('allowSelfPublishing', { path: { merchantId: id } });
      return { value, lines: [`${id} may publish without a second person`] };
    },
  }),
  command({
    name: 'staff publishers',
    about: 'the merchants who may publish without a second person',
    operation: 'listSelfPublishers',
    options: [limitOption],
    run: (call) =>
      pagedTable(call, 'listSelfPublishers', {}, [
        { head: 'merchant', cell: (publisher) => publisher.merchantId },
        { head: 'allowed by', cell: (publisher) => publisher.actor },
        { head: 'since', cell: (publisher) => publisher.allowedAt },
      ]),
  }),
  command({
    name: 'staff forbid-publishing',
    about: 'make a merchant need a second person again; its published sales go on',
    operation: 'forbidSelfPublishing',
    parameters: [merchantId],
    async run({ gateway, args: [id] }) {
      await gateway.call('forbidSelfPublishing', { path: { merchantId: id } });
      return { value: { merchantId: id }, lines: [`${id} needs a second person again`] };
    },
  }),
];

function rolesIn(text: string): ListedRole[] {
  const roles = [...new Set(text.split(',').map((role) => role.trim()))];
  const isRole = (word: string): word is ListedRole => listedRoles.some((role) => role === word);
  if (roles.every(isRole)) return roles;
  throw usageFailure(`--roles must be some of ${listedRoles.join(', ')}`);
}
