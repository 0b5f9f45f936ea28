import type { View } from '@floodgate/contracts';
import { command, type Command, type Parameter, type Result } from '../command/command.js';
import { forGatewayToCheck } from '../gateway/checked-input.js';
import { pairs, table } from '../output/table.js';

const order: Parameter = { name: 'order-id', about: 'the id of the order' };
const kindOfMail: Parameter = { name: 'kind', about: 'such as paid, shipped or reminder; see docs/build/mails.md' };
const sampleOptions = [
  { flags: '--language <tag>', about: 'such as en, zh-CN or de' },
  { flags: '--sale <id>', about: "with this sale's shop and items" },
] as const;

export const mailCommands: readonly Command[] = [
  command({
    name: 'mails of-order',
    about: 'what became of the mails about an order, and why one waits or has failed',
    operation: 'listOrderMails',
    parameters: [order],
    run: async ({ gateway, args: [id] }) => listOf(await gateway.call('listOrderMails', { path: { id } })),
  }),
  command({
    name: 'mails of-person',
    about: "what became of a buyer's reminders, results of raffles and news for a waiting line",
    operation: 'listPersonMails',
    parameters: [{ name: 'account', about: "the person's account id" }],
    run: async ({ gateway, args: [accountId] }) =>
      listOf(await gateway.call('listPersonMails', { path: { accountId } })),
  }),
  command({
    name: 'mails send-again',
    about: "send a mail about an order again, to the buyer's present address",
    operation: 'sendMailAgain',
    parameters: [order, { name: 'mail', about: 'as `mails of-order` names it, such as paid' }],
    async run({ gateway, args: [id, mailId] }) {
      const value = await gateway.call('sendMailAgain', { path: { id }, body: { mailId } });
      return { value, lines: [`the mail ${mailId} about ${id} waits to be sent again`] };
    },
  }),
  command({
    name: 'mails preview',
    about: 'a mail with an invented order, as plain text; --json also has its HTML',
    operation: 'previewMail',
    parameters: [kindOfMail],
    options: sampleOptions,
    async run({ gateway, args: [kind], options: { language, sale } }) {
      const query = { kind: kind as View.Schema<'MailKind'>, language, saleId: sale };
      const value = await gateway.call('previewMail', { query });
      const headers = pairs([
        ['from', value.from.name],
        ['reply to', value.replyTo],
        ['subject', value.subject],
      ]);
      return { value, lines: [...headers, '', ...value.text.split('\n')] };
    },
  }),
  command({
    name: 'mails test',
    about: 'send such a mail to an address; exit 1 if the mail server has not accepted it',
    operation: 'sendTestMail',
    parameters: [kindOfMail, { name: 'address', about: 'your mail address' }],
    options: sampleOptions,
    async run({ gateway, args: [kind, to], options: { language, sale } }) {
      const value = await gateway.call('sendTestMail', {
        body: forGatewayToCheck({ kind, to, language, saleId: sale }),
      });
      if (value.isSent) return { value, lines: [`the mail server has accepted a test for ${to}`] };
      return { value, lines: [`the test was not sent (${value.problem}): ${value.error}`], ending: 'refused' };
    },
  }),
];

function listOf(value: View.Schema<'BuyerMails'>): Result {
  const { items, byMail, address, serverDownSince } = value;
  const rows = table<(typeof items)[number]>(
    [
      { head: 'mail', cell: (mail) => mail.id ?? mail.kind },
      { head: 'sale', cell: (mail) => mail.saleId },
      { head: 'state', cell: (mail) => mail.state },
      { head: 'time', cell: (mail) => mail.sentAt ?? mail.createdAt },
      { head: 'problem', cell: (mail) => mail.problem },
      { head: 'error', cell: (mail) => mail.error, widthMax: 60 },
    ],
    items,
  );
  return {
    value,
    lines: [
      ...(items.length > 0 ? rows : [byMail ? 'no mails are stored' : 'this buyer gets no mails']),
      ...(address ? [`mails go to ${address}`] : []),
      ...(serverDownSince ? [`the mail server has been down since ${serverDownSince}`] : []),
    ],
  };
}
