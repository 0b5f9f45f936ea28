import type { ActivityView, SaleView } from '@floodgate/contracts';
import { command, type Call, type Command, type OptionsOf, type Parameter, type Result } from '../command/command.js';
import { saleId } from '../command/options.js';
import { usageFailure } from '../failure.js';
import { table } from '../output/table.js';
import { leftoversLines } from './leftovers-text.js';
import { exclusionOptions, keepsExclusions } from './exclusion-options.js';
import { printOffer } from './print-offer.js';
import { openingsOf, openingsParameter, seriesOptions, sessionsAt } from './session-times.js';

const activityId: Parameter = { name: 'activity-id', about: 'the activity' };
const title = { flags: '--title <text>', about: "the title buyers see (default: the sale's title)" } as const;
const oneSession = {
  flags: '--one-session-per-buyer',
  about: 'limit each buyer to one session',
} as const;
const unitsPlanned = {
  flags: '--units-planned',
  about: "give each session the sale's full quantities as its own stock",
} as const;
const takeLeftovers = { flags: '--units-left', about: 'let each session also sell what the last one left' } as const;

export const activityCommands: readonly Command[] = [
  command({
    name: 'activity create',
    about: 'create an activity by copying a sale into several sessions',
    details: [
      'Choose the stock with `--units-left` or `--units-planned`.',
      'Rerunning the same command does not create a duplicate. With `--every 1440`, or another number of whole days, sessions keep their local time across a daylight saving change.',
    ],
    operation: 'createActivity',
    asMerchantOfSale: true,
    parameters: [saleId, openingsParameter],
    options: [
      title,
      oneSession,
      { flags: '--units-left', about: "share the sale's remaining stock: each session sells what the last one left" },
      unitsPlanned,
      ...seriesOptions,
      ...exclusionOptions,
    ],
    async run({ gateway, options, args: [id, openings] }) {
      const opensAtMs = openingsOf(openings, options);
      const units = unitsOf(options);
      const sale = await gateway.call('getAdminSale', { path: { id } });
      const body = {
        ...settingsOf(sale, options),
        copyOf: id,
        sessions: sessionsAt(opensAtMs, sale, options),
        units,
        keepExclusions: keepsExclusions(options),
      };
      return shown(gateway, (await gateway.callOnce('createActivity', { body })).value);
    },
  }),
  command({
    name: 'activity group',
    about: 'group drafts into an activity',
    operation: 'createActivity',
    asMerchantOfSale: true,
    parameters: [saleId, { name: 'others', about: 'the IDs of the other drafts, comma-separated' }],
    options: [title, oneSession, takeLeftovers],
    async run({ gateway, options, args: [id, others] }) {
      const sale = await gateway.call('getAdminSale', { path: { id } });
      const units = options.unitsLeft ? ('left' as const) : undefined;
      const body = { ...settingsOf(sale, options), saleIds: [id, ...others.split(',')], units };
      return shown(gateway, (await gateway.callOnce('createActivity', { body })).value);
    },
  }),
  command({
    name: 'activity repeat',
    about: 'add copies of a sale to an activity as further sessions',
    details: ['Takes the times like `activity create`. Rerunning the same command does not create duplicates.'],
    operation: 'addSessions',
    parameters: [activityId, saleId, openingsParameter],
    options: [
      { flags: '--units-left', about: "share the activity's stock: each session sells what the last one left" },
      unitsPlanned,
      ...seriesOptions,
      ...exclusionOptions,
    ],
    async run({ gateway, options, args: [id, copyOf, openings] }) {
      const opensAtMs = openingsOf(openings, options);
      const units = unitsOf(options);
      const sale = await gateway.call('getAdminSale', { path: { id: copyOf } });
      const sessions = sessionsAt(opensAtMs, sale, options);
      const body = { copyOf, sessions, units, keepExclusions: keepsExclusions(options) };
      const added = await gateway.asAccount(sale.merchantId).callOnce('addSessions', { path: { id }, body });
      return shown(gateway, added.value);
    },
  }),
  command({
    name: 'activity add',
    about: 'add drafts to an activity as further sessions',
    operation: 'addSessions',
    parameters: [activityId, { name: 'drafts', about: 'the IDs of the drafts, comma-separated' }],
    options: [takeLeftovers],
    async run({ gateway, options, args: [id, drafts] }) {
      const { merchantId } = await gateway.call('getActivity', { path: { id } });
      const body = { saleIds: drafts.split(','), units: options.unitsLeft ? ('left' as const) : undefined };
      return shown(
        gateway,
        (await gateway.asAccount(merchantId).callOnce('addSessions', { path: { id }, body })).value,
      );
    },
  }),
  command({
    name: 'activity show',
    about: "show an activity's open and upcoming sessions, and its last 20",
    operation: 'getActivity',
    parameters: [activityId],
    options: [{ flags: '--cursor <cursor>', about: 'show the next page of earlier sessions' }],
    run: async ({ gateway, args: [id], options: { cursor } }) =>
      shown(gateway, await gateway.call('getActivity', { path: { id }, query: { cursor } })),
  }),
  command({
    name: 'activity submit',
    about: "submit all of an activity's drafts for approval",
    operation: 'submitActivity',
    parameters: [activityId],
    async run({ gateway, args: [id] }) {
      const { merchantId } = await gateway.call('getActivity', { path: { id } });
      return shown(gateway, await gateway.asAccount(merchantId).call('submitActivity', { path: { id } }));
    },
  }),
  command({
    name: 'activity recall',
    about: "move an activity's submitted sessions back to draft",
    operation: 'recallActivity',
    parameters: [activityId],
    async run({ gateway, args: [id] }) {
      const { merchantId } = await gateway.call('getActivity', { path: { id } });
      return shown(gateway, await gateway.asAccount(merchantId).call('recallActivity', { path: { id } }));
    },
  }),
  command({
    name: 'activity approve',
    about: "approve an activity's submitted sessions (all or nothing)",
    details: [
      'Prints the items and prices that it approves. Sessions that were submitted more than once need `--reviewed`.',
    ],
    operation: 'approveActivity',
    parameters: [activityId],
    options: [{ flags: '--reviewed <revision>', about: 'approve the activity only if it still has this revision' }],
    async run({ gateway, args: [id], options, screen, json }) {
      if (!json) await printSubmitted({ gateway, screen }, id);
      const query = { revision: options.reviewed };
      const approved = await gateway.call('approveActivity', { path: { id }, query });
      return shown(gateway, approved, { withLeftovers: false });
    },
  }),
  command({
    name: 'activity publish',
    about: "publish an activity's sessions without separate approval (all or nothing)",
    operation: 'publishActivity',
    roleNote: 'Merchants need self-publishing permission.',
    parameters: [activityId],
    async run({ gateway, args: [id] }) {
      const { merchantId } = await gateway.call('getActivity', { path: { id } });
      return shown(gateway, await gateway.asAccount(merchantId).call('publishActivity', { path: { id } }));
    },
  }),
];

async function printSubmitted({ gateway, screen }: Pick<Call, 'gateway' | 'screen'>, id: string): Promise<void> {
  const { revision, sessions } = await gateway.call('getActivity', { path: { id } });
  screen.print(`activity ${id}, revision ${revision}\n`);
  for (const { saleId: sessionId } of unclosed(sessions).filter(({ state }) => state === 'SUBMITTED'))
    await printOffer({ gateway, screen }, await gateway.call('getAdminSale', { path: { id: sessionId } }));
}

const settingsOf = (sale: SaleView, options: OptionsOf<[typeof title, typeof oneSession]>) => ({
  title: options.title ?? sale.title,
  oneSessionPerBuyer: options.oneSessionPerBuyer === true,
});

function unitsOf(options: { unitsLeft?: boolean; unitsPlanned?: boolean }): 'left' | 'planned' {
  if (!options.unitsLeft === !options.unitsPlanned)
    throw usageFailure(
      'choose either --units-left to share one stock, or --units-planned to give each session its own',
    );
  return options.unitsLeft ? 'left' : 'planned';
}

const unclosed = (sessions: ActivityView['sessions']) =>
  sessions.filter(({ closesAt }) => Date.parse(closesAt) > Date.now());

function shown({ url }: Call['gateway'], activity: ActivityView, { withLeftovers = true } = {}): Result {
  const sessions = table(
    [
      { head: 'session', cell: (session) => session.saleId },
      { head: 'state', cell: (session) => session.state },
      { head: 'title', cell: (session) => session.title, widthMax: 40 },
      { head: 'opens', cell: (session) => session.opensAt },
      { head: 'closes', cell: (session) => session.closesAt },
      { head: 'items', cell: (session) => session.itemCount },
      { head: 'units', cell: (session) => session.units },
      { head: 'leftovers from', cell: (session) => session.leftovers?.saleId ?? null },
    ],
    activity.sessions,
  );
  const warnings = (activity.warnings ?? []).map((warning) => `${warning.saleId}: ${warning.detail}`);
  return {
    value: activity,
    lines: [
      `activity ${activity.id}, for buyers at ${url.href}#/activity/${activity.id}`,
      ...sessions,
      ...(activity.nextCursor
        ? [`earlier sessions: activity show ${activity.id} --cursor ${activity.nextCursor}`]
        : []),
      ...(withLeftovers ? leftoversLines(unclosed(activity.sessions)) : []),
      ...warnings,
    ],
  };
}
