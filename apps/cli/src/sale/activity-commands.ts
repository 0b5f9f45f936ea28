import type { ActivityView, SaleView } from '@floodgate/contracts';
import { command, type Call, type Command, type OptionsOf, type Parameter, type Result } from '../command/command.js';
import { integer, saleId } from '../command/options.js';
import { usageFailure } from '../failure.js';
import { table } from '../output/table.js';

const activityId: Parameter = { name: 'activity-id', about: 'the activity' };
const title = { flags: '--title <text>', about: 'its name for buyers; without it, the title of the sale' } as const;
const oneSession = {
  flags: '--one-session-per-buyer',
  about: 'buyers of one session cannot buy in another',
} as const;
const minuteMs = 60_000;

export const activityCommands: readonly Command[] = [
  command({
    name: 'activity create',
    about: 'copy a sale to several times, as the sessions of an activity',
    details: [
      'The same command again makes no second activity. `--every` keeps equal distances, so list the openings of a series that crosses a change to or from summer time.',
    ],
    operation: 'createActivity',
    asMerchantOfSale: true,
    parameters: [
      saleId,
      {
        name: 'openings',
        about: 'such as 2026-11-27T10:00:00+01:00,2026-11-28T10:00:00+01:00; with --every, the first',
      },
    ],
    options: [
      title,
      oneSession,
      {
        flags: '--minutes <n>',
        about: 'length of each; without it, that of the sale',
        parse: integer('--minutes', 1, 525_600),
      },
      { flags: '--every <minutes>', about: 'from one opening to the next', parse: integer('--every', 1, 525_600) },
      { flags: '--count <n>', about: 'number of sessions, with --every', parse: integer('--count', 2, 100) },
    ],
    async run({ gateway, options, args: [id, openings] }) {
      const opensAtMs = series(openings.split(',').map(timeOf), options);
      const sale = await gateway.call('getAdminSale', { path: { id } });
      const { minutes } = options;
      const lengthMs =
        minutes === undefined ? Date.parse(sale.closesAt) - Date.parse(sale.opensAt) : minutes * minuteMs;
      const iso = (ms: number): string => new Date(ms).toISOString();
      const sessions = opensAtMs.map((ms) => ({ opensAt: iso(ms), closesAt: iso(ms + lengthMs) }));
      const body = { ...settingsOf(sale, options), copyOf: id, sessions };
      return shown(gateway, (await gateway.callOnce('createActivity', { body })).value);
    },
  }),
  command({
    name: 'activity group',
    about: 'make an activity of drafts',
    operation: 'createActivity',
    asMerchantOfSale: true,
    parameters: [saleId, { name: 'others', about: 'the ids of the other drafts, with commas' }],
    options: [title, oneSession],
    async run({ gateway, options, args: [id, others] }) {
      const sale = await gateway.call('getAdminSale', { path: { id } });
      const body = { ...settingsOf(sale, options), saleIds: [id, ...others.split(',')] };
      return shown(gateway, (await gateway.callOnce('createActivity', { body })).value);
    },
  }),
  command({
    name: 'activity show',
    about: 'the sessions of an activity',
    operation: 'getActivity',
    parameters: [activityId],
    run: async ({ gateway, args: [id] }) => shown(gateway, await gateway.call('getActivity', { path: { id } })),
  }),
  command({
    name: 'activity submit',
    about: 'submit all drafts of an activity for approval',
    operation: 'submitActivity',
    parameters: [activityId],
    async run({ gateway, args: [id] }) {
      const { merchantId } = await gateway.call('getActivity', { path: { id } });
      return shown(gateway, await gateway.asAccount(merchantId).call('submitActivity', { path: { id } }));
    },
  }),
  command({
    name: 'activity recall',
    about: 'make all submitted sessions of an activity drafts again',
    operation: 'recallActivity',
    parameters: [activityId],
    async run({ gateway, args: [id] }) {
      const { merchantId } = await gateway.call('getActivity', { path: { id } });
      return shown(gateway, await gateway.asAccount(merchantId).call('recallActivity', { path: { id } }));
    },
  }),
  command({
    name: 'activity approve',
    about: 'approve all submitted sessions of an activity, or none',
    operation: 'approveActivity',
    parameters: [activityId],
    run: async ({ gateway, args: [id] }) => shown(gateway, await gateway.call('approveActivity', { path: { id } })),
  }),
  command({
    name: 'activity publish',
    about: 'publish all sessions of an activity without a second person, or none',
    operation: 'publishActivity',
    roleNote: 'A merchant must be allowed to publish alone.',
    parameters: [activityId],
    async run({ gateway, args: [id] }) {
      const { merchantId } = await gateway.call('getActivity', { path: { id } });
      return shown(gateway, await gateway.asAccount(merchantId).call('publishActivity', { path: { id } }));
    },
  }),
];

const settingsOf = (sale: SaleView, options: OptionsOf<[typeof title, typeof oneSession]>) => ({
  title: options.title ?? sale.title,
  oneSessionPerBuyer: options.oneSessionPerBuyer === true,
});

/** The openings of all sessions: as given, or repeated at equal distances from the first. */
function series(given: number[], { every, count }: { every?: number; count?: number }): number[] {
  if (every === undefined && count === undefined) return given;
  if (every === undefined || count === undefined || given.length > 1)
    throw usageFailure('a series needs one opening, --every and --count');
  return Array.from({ length: count }, (_, at) => given[0]! + at * every * minuteMs);
}

function timeOf(text: string): number {
  const ms = /T.*(?:Z|[+-]\d\d:\d\d)$/.test(text) ? Date.parse(text) : NaN;
  if (Number.isNaN(ms)) throw usageFailure(`${JSON.stringify(text)} is no time such as 2026-11-27T10:00:00+01:00`);
  return ms;
}

function shown({ url }: Call['gateway'], activity: ActivityView): Result {
  const sessions = table(
    [
      { head: 'session', cell: (session) => session.saleId },
      { head: 'state', cell: (session) => session.state },
      { head: 'title', cell: (session) => session.title, widthMax: 40 },
      { head: 'opens', cell: (session) => session.opensAt },
      { head: 'closes', cell: (session) => session.closesAt },
      { head: 'items', cell: (session) => session.itemCount },
      { head: 'units', cell: (session) => session.units },
    ],
    activity.sessions,
  );
  const warnings = (activity.warnings ?? []).map((warning) => `${warning.saleId}: ${warning.detail}`);
  return {
    value: activity,
    lines: [`activity ${activity.id}, for buyers at ${url.href}#/activity/${activity.id}`, ...sessions, ...warnings],
  };
}
