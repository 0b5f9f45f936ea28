import type { ActivityView, SaleView } from '@floodgate/contracts';
import { command, type Call, type Command, type OptionsOf, type Parameter, type Result } from '../command/command.js';
import { integer, saleId } from '../command/options.js';
import { usageFailure } from '../failure.js';
import { table } from '../output/table.js';
import { leftoversLines } from './leftovers-text.js';
import { exclusionOptions, keepsExclusions } from './exclusion-options.js';
import { printOffer } from './print-offer.js';

const activityId: Parameter = { name: 'activity-id', about: 'the activity' };
const title = { flags: '--title <text>', about: "the title buyers see (default: the sale's title)" } as const;
const oneSession = {
  flags: '--one-session-per-buyer',
  about: 'limit each buyer to one session',
} as const;
const minuteMs = 60_000;

export const activityCommands: readonly Command[] = [
  command({
    name: 'activity create',
    about: 'create an activity by copying a sale into several sessions',
    details: [
      'Choose the stock with `--units-left` or `--units-planned`.',
      'Rerunning the same command does not create a duplicate. `--every` uses a fixed interval, so list the opening times yourself if the series spans a daylight saving change.',
    ],
    operation: 'createActivity',
    asMerchantOfSale: true,
    parameters: [
      saleId,
      {
        name: 'openings',
        about:
          'opening times, such as 2026-11-27T10:00:00+01:00,2026-11-28T10:00:00+01:00; with --every, only the first',
      },
    ],
    options: [
      title,
      oneSession,
      { flags: '--units-left', about: "share the sale's remaining stock: each session sells what the last one left" },
      { flags: '--units-planned', about: "give each session the sale's full quantities as its own stock" },
      {
        flags: '--minutes <n>',
        about: 'session length (default: same as the sale)',
        parse: integer('--minutes', 1, 525_600),
      },
      { flags: '--every <minutes>', about: 'the interval between openings', parse: integer('--every', 1, 525_600) },
      { flags: '--count <n>', about: 'number of sessions, with --every', parse: integer('--count', 2, 100) },
      ...exclusionOptions,
    ],
    async run({ gateway, options, args: [id, openings] }) {
      const opensAtMs = series(openings.split(',').map(timeOf), options);
      const units = unitsOf(options);
      const sale = await gateway.call('getAdminSale', { path: { id } });
      const { minutes } = options;
      const lengthMs =
        minutes === undefined ? Date.parse(sale.closesAt) - Date.parse(sale.opensAt) : minutes * minuteMs;
      const iso = (ms: number): string => new Date(ms).toISOString();
      const sessions = opensAtMs.map((ms) => ({ opensAt: iso(ms), closesAt: iso(ms + lengthMs) }));
      const body = {
        ...settingsOf(sale, options),
        copyOf: id,
        sessions,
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
    options: [title, oneSession, { flags: '--units-left', about: 'let each session also sell what the last one left' }],
    async run({ gateway, options, args: [id, others] }) {
      const sale = await gateway.call('getAdminSale', { path: { id } });
      const units = options.unitsLeft ? ('left' as const) : undefined;
      const body = { ...settingsOf(sale, options), saleIds: [id, ...others.split(',')], units };
      return shown(gateway, (await gateway.callOnce('createActivity', { body })).value);
    },
  }),
  command({
    name: 'activity show',
    about: "show an activity's sessions",
    operation: 'getActivity',
    parameters: [activityId],
    run: async ({ gateway, args: [id] }) => shown(gateway, await gateway.call('getActivity', { path: { id } })),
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
  for (const { saleId: sessionId } of sessions.filter(({ state }) => state === 'SUBMITTED'))
    await printOffer({ gateway, screen }, await gateway.call('getAdminSale', { path: { id: sessionId } }));
}

const settingsOf = (sale: SaleView, options: OptionsOf<[typeof title, typeof oneSession]>) => ({
  title: options.title ?? sale.title,
  oneSessionPerBuyer: options.oneSessionPerBuyer === true,
});

function unitsOf({ unitsLeft, unitsPlanned }: { unitsLeft?: boolean; unitsPlanned?: boolean }): 'left' | 'planned' {
  if (!unitsLeft === !unitsPlanned)
    throw usageFailure(
      'choose either --units-left to share one stock, or --units-planned to give each session its own',
    );
  return unitsLeft ? 'left' : 'planned';
}

/** The openings of all sessions: as given, or repeated at equal distances from the first. */
function series(given: number[], { every, count }: { every?: number; count?: number }): number[] {
  if (every === undefined && count === undefined) return given;
  if (every === undefined || count === undefined || given.length > 1)
    throw usageFailure('a series needs a single opening time, --every and --count');
  return Array.from({ length: count }, (_, at) => given[0]! + at * every * minuteMs);
}

function timeOf(text: string): number {
  const ms = /T.*(?:Z|[+-]\d\d:\d\d)$/.test(text) ? Date.parse(text) : NaN;
  if (Number.isNaN(ms))
    throw usageFailure(`${JSON.stringify(text)} is not a valid time: use the format 2026-11-27T10:00:00+01:00`);
  return ms;
}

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
      ...(withLeftovers ? leftoversLines(activity.sessions) : []),
      ...warnings,
    ],
  };
}
