import { networkOf, Botnet } from './bots/botnet.js';
import { holdSale } from './hold-sale.js';
import { hoardingLine } from './hoarding/hoarding-report.js';
import { playHoarding } from './hoarding/play-hoarding.js';
import { makePlan, withNewAccounts, type Plan } from './plan/plan.js';
import type { Report } from './report/report.js';
import type { Scenario, SiegeRules } from './plan/scenario-file.js';
import { joinSales, type Held } from './report/siege-report.js';
import { onStage, Stage } from './stage.js';
import type { PlayOptions } from './play-options.js';

/** The buyers' addresses, from a range that is reserved for benchmarks (RFC 2544). */
const buyerNetwork = '198.18';

/** Plays the same sale several times, in turn without and with bots, each time with new accounts. A sale with hoarders may come first. */
export async function playSiege(
  { scenario, csv }: { scenario: Scenario; csv: string },
  rules: SiegeRules,
  options: PlayOptions,
): Promise<{ report: Report; stages: Stage[] }> {
  const held: (Held & { stage: Stage })[] = [];
  const startedAtMs = Date.now();
  if (rules.hoarding) options.note('a small sale with hoarders who never pay');
  const hoarded = rules.hoarding && (await playHoarding({ scenario, csv }, rules.hoarding, options));
  if (hoarded) options.note(hoardingLine(hoarded.hoarding));
  for (let nth = 1; nth <= 2 * rules.rounds && !options.signal.aborted; nth++) {
    const isBesieged = nth % 2 === 0;
    options.note(`sale ${nth} of ${2 * rules.rounds}: ${isBesieged ? 'besieged' : 'quiet'}`);
    // The bots take their pace from the quiet sale before.
    held.push(
      await holdOne({ scenario, csv }, rules, options, { nth, expected: isBesieged ? held.at(-1) : undefined }),
    );
  }
  const stages = [...(hoarded ? [hoarded] : []), ...held].map((one) => one.stage);
  return { report: joinSales(options.name, { held, hoarded }, rules, startedAtMs), stages };
}

async function holdOne(
  { scenario, csv }: { scenario: Scenario; csv: string },
  rules: SiegeRules,
  { run, name, note, seed, signal }: PlayOptions,
  { nth, expected }: { nth: number; expected: Held | undefined },
): Promise<Held & { stage: Stage }> {
  const crowd = `${Date.now().toString(36)}-${nth}`;
  const plan = withNewAccounts(makePlan(scenario, csv, seed), crowd);
  const stage = new Stage(run, plan, { addressOf: addresses(plan) });
  const startedAtMs = Date.now();
  let bots: Botnet | undefined;
  let measured = { requests: 0, ms: 0 };
  const report = await onStage(stage, signal, () =>
    holdSale(stage, scenario, { name, note, startedAtMs }, (scene) => {
      const first = stage.requests;
      const sinceMs = performance.now();
      if (expected) bots = new Botnet(scene, crowd, rules, expected);
      return {
        end: async () => {
          measured = { requests: stage.requests - first, ms: performance.now() - sinceMs };
          await bots?.end();
        },
        stop: () => bots?.stop(),
      };
    }),
  );
  return {
    stage,
    report,
    bots: bots ? { ...bots.counts, hoarded: bots.hoarded } : null,
    ...measured,
    ofNetwork: unitsOfSharedNetwork(stage),
    perIp: scenario.sale.perIp,
  };
}

function addresses({ buyers }: Plan): (account: string) => string {
  const known = new Map(buyers.map((buyer, index) => [buyer, `${buyerNetwork}.${index >> 8}.${index & 255}`]));
  return (account) => known.get(account) ?? (networkOf(account) === null ? '2001:db8:3::1' : '2001:db8:1:1::1');
}

/** Units bought by the hoarders who share a /64. */
function unitsOfSharedNetwork({ purchases }: Stage): number {
  let units = 0;
  for (const { buyer, items, shown } of purchases.values()) {
    const paid = shown.some(({ state }) => state === 'PAID' || state === 'FULFILLED');
    if (paid && networkOf(buyer) !== null) units += items.reduce((all, item) => all + item.quantity, 0);
  }
  return units;
}
