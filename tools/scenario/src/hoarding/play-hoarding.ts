import { holdSale } from '../hold-sale.js';
import { makePlan, withNewAccounts, type Plan } from '../plan/plan.js';
import type { HoardingRules, Scenario } from '../plan/scenario-file.js';
import type { PlayOptions } from '../play-options.js';
import { onStage, Stage } from '../stage.js';
import { Hoarders, hoardersFate, isHoarder } from './hoarders.js';
import { hoardingOf, type Hoarded } from './hoarding-report.js';

/** Plays a small sale in which hoarders compete with buyers who pay. */
export async function playHoarding(
  { scenario, csv }: { scenario: Scenario; csv: string },
  rules: HoardingRules,
  { run, name, note, seed, signal }: PlayOptions,
): Promise<Hoarded & { stage: Stage }> {
  const startedAtMs = Date.now();
  const crowd = `${startedAtMs.toString(36)}-0`;
  const small = smallSale(scenario, rules);
  const buyers = withNewAccounts(makePlan(small, csv, seed), crowd);
  const plan: Plan = {
    ...buyers,
    fateOf: (key) => (isHoarder(key) ? hoardersFate(key, rules.paymentWindowSeconds * 1_000) : buyers.fateOf(key)),
  };
  const stage = new Stage(run, plan, { addressOf: ownAddresses() });
  const report = await onStage(stage, signal, () =>
    holdSale(stage, small, { name, note, startedAtMs }, (scene) => new Hoarders(scene, crowd, rules.hoarders)),
  );
  const limit = scenario.sale.unpaidReservations ?? null;
  return { stage, findings: report.details.findings, hoarding: hoardingOf(report, stage, limit) };
}

/** No other limit stops the hoarders, and every buyer pays. */
const smallSale = (scenario: Scenario, { units, paymentWindowSeconds, buyers, seconds }: HoardingRules): Scenario => ({
  ...scenario,
  sale: {
    ...scenario.sale,
    opensInSeconds: 4,
    paymentWindowSeconds,
    challenge: 'none',
    afterDecline: 'release',
    perAccount: null,
    perIp: null,
    attemptsPerMinute: null,
  },
  stock: { rule: 'most-wanted', items: 1, unitsEach: units, perAccount: units },
  attempts: { rule: 'everybody', buyers, keysEach: 1, seconds, sameKeyAgain: { share: 0, afterMs: [0, 0] } },
  fates: { pay: 1, lapse: 0, cancel: 0, decline: 0 },
});

/** An address for each account, from a range that is reserved for benchmarks (RFC 2544). */
function ownAddresses(): (account: string) => string {
  const known = new Map<string, string>();
  return (account) => {
    if (!known.has(account)) known.set(account, `198.19.${known.size >> 8}.${known.size & 255}`);
    return known.get(account)!;
  };
}
