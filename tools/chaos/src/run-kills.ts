import { onStage } from '@floodgate/scenario/stage.js';
import { withArena, type Arena, type ArenaOptions } from './arena.js';
import { evaluateChaos, type ChaosVerdict, type SaleFacts } from './chaos-verdict.js';
import { KillRush } from './kill-rush.js';
import { killScenarios } from './kill-scenarios.js';
import { Operations } from './operations.js';

export interface KillsOptions extends ArenaOptions {
  /** How often each scenario runs. */
  readonly rounds: number;
  readonly units: number;
  /** Number of buyers during the kill, and after it. */
  readonly buyers: readonly [number, number];
}

/**
 * The result of one kill. `told`: the number of attempts that were answered with 202. `stuck`: units that no order holds and that cannot
 * be bought.
 */
interface KillResult {
  readonly killed: string;
  readonly told: number;
  readonly orders: number;
  readonly lost: number;
  readonly oversold: number;
  readonly stuck: number;
  /** Successful buyers who repeated their request, and how many of them got the same response. */
  readonly askedAgain: number;
  readonly toldTheSame: number;
  /** Number of attempts whose outcome was unknown at first. */
  readonly doubted: number;
  readonly seconds: number;
  readonly findings: readonly string[];
}

export interface KillsReport {
  readonly verdict: ChaosVerdict;
  readonly units: number;
  readonly buyers: number;
  readonly results: readonly KillResult[];
}

/** Processes are killed when this share of the units is sold. */
const killAtShare = 0.25;
const pollMs = 5;

/** Plays each kill scenario during a sale, and checks the records. Throws if the platform does not start. */
export function runKills(options: KillsOptions): Promise<KillsReport> {
  return withArena(options, 1, async (arena): Promise<KillsReport> => {
    await arena.start();
    const results: KillResult[] = [];
    for (let round = 1; round <= options.rounds; round++) {
      for (const name of Object.keys(killScenarios)) {
        if (!arena.pauses.stopped) results.push(await play(arena, name, options));
      }
    }
    const complete = results.length === options.rounds * Object.keys(killScenarios).length;
    const verdict = results.some(isWrong)
      ? 'invalid'
      : !complete || results.some(({ findings }) => findings.length > 0)
        ? 'unknown'
        : 'valid';
    return { verdict, units: options.units, buyers: options.buyers[0] + options.buyers[1], results };
  });
}

function play(arena: Arena, name: string, { units, buyers, note, signal }: KillsOptions): Promise<KillResult> {
  const startedAtMs = Date.now();
  const rush = new KillRush(arena.platform.run, name, units, new Operations().record);
  return onStage(rush.stage, signal, async () => {
    await rush.start();
    note(`${name}: ${units} units, ${buyers[0]} buyers and then ${buyers[1]} more`);
    const first = rush.buyers(0, buyers[0]);
    while (rush.winners < units * killAtShare && !arena.pauses.stopped) await arena.pauses.sleep(pollMs);
    note(`${name}: killed with ${rush.winners} units sold`);
    await Promise.all([first, killScenarios[name]!(arena)]);
    await rush.buyers(buyers[0], buyers[1]);
    await arena.heal();
    const again = await rush.repeatRequests();
    const result = resultOf(name, rush, await rush.facts(), { units, again, startedAtMs });
    note(
      `${name}: told ${result.told}, orders ${result.orders}, lost ${result.lost}, oversold ${result.oversold}, stuck ${result.stuck}; ${result.toldTheSame} of ${result.askedAgain} winners were told the same again`,
    );
    return result;
  });
}

function resultOf(
  killed: string,
  rush: KillRush,
  facts: SaleFacts,
  { units, again, startedAtMs }: { units: number; again: { asked: number; same: number }; startedAtMs: number },
): KillResult {
  const { classes, findings } = evaluateChaos({
    sales: [facts],
    counts: new Operations().counts,
    expectedOperations: [],
    hits: new Map(),
    neverSoldAgain: [],
    doubts: [],
    strangeLetters: 0,
    missingLetters: 0,
  });
  // Open orders are expected, because no buyer pays.
  const lasting = findings.filter((finding) => !/orders had not ended$/.test(finding));
  const held = facts.records.orders?.filter(({ state }) => state !== 'RELEASED').length ?? 0;
  return {
    killed,
    told: rush.winners,
    orders: held,
    lost: classes.lost + classes.takenBack,
    oversold: Math.max(0, held - units),
    stuck: Math.max(0, units - held),
    askedAgain: again.asked,
    toldTheSame: again.same,
    doubted: rush.doubted,
    seconds: Math.round((Date.now() - startedAtMs) / 1_000),
    findings: lasting,
  };
}

function isWrong({ lost, oversold, stuck, askedAgain, toldTheSame, findings }: KillResult): boolean {
  return (
    lost + oversold + stuck > 0 ||
    askedAgain !== toldTheSame ||
    findings.some((finding) => !finding.includes('unknown: '))
  );
}

/** The results as a Markdown page. */
export function killsPage({ verdict, units, buyers, results }: KillsReport): string {
  return [
    `# Kills: ${verdict}`,
    '',
    `${units} units, ${buyers} buyers; SIGKILL in the middle.`,
    '',
    '| Killed | Told yes | Orders | Lost | Oversold | Stuck | Asked again, told the same | Did not know for a while | Seconds |',
    '|---|---|---|---|---|---|---|---|---|',
    ...results.map(
      (one) =>
        `| ${one.killed} | ${one.told} | ${one.orders} | ${one.lost} | ${one.oversold} | ${one.stuck} | ${one.askedAgain}, ${one.toldTheSame} | ${one.doubted} | ${one.seconds} |`,
    ),
    '',
    ...results.flatMap(({ killed, findings }) => findings.map((finding) => `- ${killed}: ${finding}`)),
    '',
  ].join('\n');
}
