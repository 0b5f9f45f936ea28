import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';

import { writeHistory } from './buyers/history.js';
import { holdSale } from './hold-sale.js';
import { measureMachine } from './measure-machine.js';
import { fitToMachine } from './plan/pace.js';
import { makePlan, type Plan } from './plan/plan.js';
import type { Report } from './report/report.js';
import { reportLines } from './report/report-text.js';
import { loadScenario, type Scenario } from './plan/scenario-file.js';
import { withVisitors } from './plan/visitors.js';
import type { PlayOptions } from './play-options.js';
import { playSiege } from './siege.js';
import { onStage, Stage } from './stage.js';
import { withSwitches } from './switches.js';
import type { Verdict } from './verdict/verdict.js';

export { scenarioNames } from './plan/scenario-file.js';

/**
 * Plays a scenario against a running platform, using only its public HTTP API, and compares all records at the end.
 * The report is printed through `note` and written to `reportFile`. When `signal` aborts, the run ends early with `unknown`.
 * Throws a one-sentence error if the scenario is invalid or the sale cannot be created.
 */
export function playScenario(options: PlayOptions): Promise<{ verdict: Verdict }> {
  return play(loadScenario(options.name), options);
}

/** The same, for a scenario that is not in the folder. */
export async function play(
  { scenario, csv }: { scenario: Scenario; csv: string },
  options: PlayOptions,
): Promise<{ verdict: Verdict }> {
  options.note(`${scenario.title}: ${scenario.about}`);
  const plan = await paced(makePlan(scenario, csv, options.seed), scenario, options);
  const { report, stages } = await withSwitches(options, { values: scenario.switches, plan }, () =>
    scenario.siege ? playSiege({ scenario, csv }, scenario.siege, options) : playOne({ scenario, plan }, options),
  );
  for (const line of reportLines(report)) options.note(line);
  if (options.reportFile !== undefined) writeFileSync(options.reportFile, `${JSON.stringify(report, null, 2)}\n`);
  if (options.historyFile !== undefined) {
    await writeHistory(
      options.historyFile,
      stages.flatMap((stage) => [...stage.attempts.values()]),
      stages.flatMap((stage) => [...stage.purchases.values()]),
    );
  }
  return { verdict: report.verdict };
}

/** The other scenarios keep their rates, because they show what a rush does. */
async function paced(plan: Plan, scenario: Scenario, options: PlayOptions): Promise<Plan> {
  if (!options.fitsMachine || scenario.attempts.rule !== 'replay-lines') return plan;
  options.note('measuring how fast this machine sells');
  const fitted = fitToMachine(plan, await measureMachine(options), availableParallelism());
  options.note(fitted.sentence);
  return fitted.plan;
}

async function playOne(
  { scenario, plan }: { scenario: Scenario; plan: Plan },
  options: PlayOptions,
): Promise<{ report: Report; stages: Stage[] }> {
  const { name, note, visitors = false } = options;
  const played = visitors ? withVisitors(scenario, plan) : { scenario, plan };
  const stage = new Stage(options.run, played.plan);
  const startedAtMs = Date.now();
  const report = await onStage(stage, options.signal, () =>
    holdSale(stage, played.scenario, { name, note, startedAtMs, visitors }),
  );
  return { report, stages: [stage] };
}
