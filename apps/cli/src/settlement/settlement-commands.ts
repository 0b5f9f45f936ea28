import type { View } from '@floodgate/contracts';
import { command, type Call, type Command } from '../command/command.js';
import { pause } from '../command/pause.js';
import type { Ending } from '../exit-codes.js';
import { Failure, usageFailure } from '../failure.js';

type Settlement = View.SettlementView;

export const realProviders = ['alipay', 'wechat-pay', 'stripe'];

export const settlementCommands: readonly Command[] = [
  command({
    name: 'payments reconcile',
    about: "compare the payment provider's records with Floodgate's; exit 0 only if they match",
    details: ['Exit code 0: equal, 1: different, 3: unknown.'],
    operation: 'compareSettlement',
    options: [
      {
        flags: '--provider <name>',
        about: 'the payment provider (default: the only real one configured, or sandbox if there is none)',
      },
      { flags: '--day <day>', about: 'compare a single day (UTC), such as 2026-11-27', parse: readDay },
    ],
    async run(call) {
      const { provider, day } = call.options;
      const begin = (name: string) =>
        call.gateway.call('compareSettlement', { path: { provider: name }, query: { day } });
      const settlement = await complete(
        call,
        await (provider === undefined ? withOwnProvider(begin) : begin(provider)),
      );
      return { value: settlement, lines: settlementLines(settlement), ending: settlementEnding(settlement.state) };
    },
  }),
];

/** Pause between requests for the state of a running comparison. */
const pollMs = 2_000;
const pageSize = 100;

/** The exit code of each state. Neither `unknown` nor `running` is a success. */
export const settlementEnding = (state: Settlement['state']): Ending =>
  state === 'equal' ? 'done' : state === 'different' ? 'refused' : 'unknown';

/** No operation lists the providers, so this asks for each real one. The platform refuses those that are not set up. */
async function withOwnProvider(begin: (provider: string) => Promise<Settlement>): Promise<Settlement> {
  const unlessAbsent = (error: unknown): [] => {
    if (error instanceof Failure && error.problem?.code === 'NOT_FOUND') return [];
    throw error;
  };
  const begun = (await Promise.all(realProviders.map((name) => begin(name).catch(unlessAbsent)))).flat();
  if (begun.length <= 1) return begun[0] ?? begin('sandbox');
  const names = begun.map(({ provider }) => provider).join(', ');
  throw new Failure('unknown', `the platform has several providers (${names}): choose one with --provider`);
}

/** Waits for the end of a comparison, and reads all its differences. */
async function complete({ gateway, stop }: Call, settlement: Settlement): Promise<Settlement> {
  const path = { provider: settlement.provider, id: settlement.id };
  while (settlement.state === 'running') {
    await pause(pollMs, stop, 'stopped before the comparison finished');
    settlement = await gateway.call('getSettlement', { path, query: { limit: pageSize } });
  }
  const differences = [...settlement.differences];
  for (let cursor = settlement.nextCursor; cursor !== null;) {
    const page = await gateway.call('getSettlement', { path, query: { limit: pageSize, cursor } });
    differences.push(...page.differences);
    cursor = page.nextCursor;
  }
  return { ...settlement, differences, nextCursor: null };
}

/** A line for each difference, their counts, and the verdict last. */
export function settlementLines(settlement: Settlement): string[] {
  const { id, provider, day, state, problem, payments, counts, differences } = settlement;
  const kinds = Object.entries(counts).map(([kind, count]) => `${kind} ${count}`);
  return [
    `${provider}, ${day ?? 'all time'}: ${payments.there} payments in the provider's book, ${payments.here} in ours (comparison ${id})`,
    ...differences.map(
      (one) =>
        `${one.kind}: payment ${one.paymentId ?? '-'}, order ${one.orderId}: here ${one.here}; there ${one.there}`,
    ),
    ...(differences.length === 0 ? [] : [kinds.join(', ')]),
    `verdict: ${state}${problem === null ? '' : `, ${problem}`}`,
  ];
}

function readDay(text: string): string {
  const date = /^\d{4}-\d{2}-\d{2}$/.test(text) ? new Date(`${text}T00:00:00Z`) : new Date(NaN);
  if (!Number.isNaN(date.getTime()) && date.toISOString().startsWith(text)) return text;
  throw usageFailure(`--day must be a date such as 2026-11-27, not ${text}`);
}
