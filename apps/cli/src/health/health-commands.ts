import { buyerSteps, type Health, type HealthState } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import type { Ending } from '../exit-codes.js';
import { Failure, usageFailure } from '../failure.js';
import { plainText } from '../output/plain-text.js';
import { pairs, table } from '../output/table.js';

const endings: Record<HealthState, Ending> = {
  ok: 'done',
  recovering: 'done',
  unknown: 'unknown',
  degraded: 'refused',
  down: 'refused',
};
/** The gateway may take 15 seconds to confirm a fault. */
const responseMs = 30_000;

export const healthCommands: readonly Command[] = [
  command({
    name: 'health',
    about: 'show whether buyers can join, order, pay and get emails, and if not, why',
    details: [
      'Exits with 1 if something is degraded or down, and with 3 if its state is unknown. Only operators see the causes and stages.',
      'Email logins fail while Postgres is down, so use `--internal` then. See docs/operate/health.md.',
    ],
    operation: 'getHealth',
    offlineWith: 'internal',
    options: [
      {
        flags: '--internal <url>',
        about: "ask a gateway's internal port, such as http://127.0.0.1:9464, which needs no login",
        parse: parseInternalUrl,
      },
    ],
    async run({ gateway, options, stop }) {
      const health = options.internal
        ? await readInternal(options.internal, stop)
        : await gateway.call('getHealth', { query: { wait: true } });
      return { value: health, lines: linesOf(health), ending: endings[health.state] };
    },
  }),
];

function parseInternalUrl(text: string): URL {
  const url = URL.parse(text);
  if (url && /^https?:$/.test(url.protocol) && !url.username && !url.password) return url;
  throw usageFailure('--internal must look like http://127.0.0.1:9464');
}

async function readInternal(url: URL, stop: AbortSignal): Promise<Health> {
  const signal = AbortSignal.any([stop, AbortSignal.timeout(responseMs)]);
  const response = await fetch(new URL('/health', url), { signal, redirect: 'manual' }).catch(() => {
    throw stop.aborted
      ? new Failure('interrupted', 'stopped')
      : new Failure('unknown', `no response from ${url.origin}`);
  });
  const health = response.ok ? ((await response.json().catch(() => null)) as Health | null) : null;
  if (health?.buyers) return health;
  const problem = `${url.origin} returned no health verdict (status ${response.status})`;
  throw new Failure('unknown', `${problem}: check that it is the internal port of a running, up-to-date gateway`);
}

function linesOf({ state, buyers, causes = [], stages }: Health): string[] {
  const reasons = causes.flatMap(({ text, error, since, sales, runbook, runbookUrl }) => [
    '',
    plainText(text),
    ...pairs([
      ...(error ? [['  error', error] as const] : []),
      ['  since', since],
      ...sales.map(({ id, title }) => ['  sale', `${id} ${title}`] as const),
      ['  runbook', runbookUrl ?? runbook],
    ]),
  ]);
  const rows = stages?.flatMap(({ parts, ...stage }) => [
    stage,
    ...parts
      .filter(({ backlog }) => backlog)
      .map(({ kind, name, ...figures }) => ({ name: `  ${kind} ${name}`, state: null, perSecond: null, ...figures })),
  ]);
  const pipeline =
    rows &&
    table(
      [
        { head: 'stage', cell: (row) => row.name },
        { head: 'state', cell: (row) => row.state },
        { head: 'per second', cell: (row) => row.perSecond },
        { head: 'backlog', cell: (row) => row.backlog },
        { head: 'oldest s', cell: (row) => row.ageSeconds },
      ],
      rows,
    );
  const steps = buyerSteps.map((step) => [step, buyers[step]] as const);
  return [...pairs([['platform', state], ...steps]), ...reasons, ...(pipeline ? ['', ...pipeline] : [])];
}
