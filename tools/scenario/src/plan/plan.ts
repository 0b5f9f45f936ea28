import { parseDemand, productsInDemand } from './demand.js';
import { enterRaffle, joinLine, pressEverybody, pressInRush, replayLines, type Press } from './attempt-rules.js';
import { Chance, cumulate } from './random.js';
import type { Scenario } from './scenario-file.js';
import { offerItems, type OfferedItem } from './stock-rules.js';

/** What a buyer does with a reservation. `lapse`: the buyer does not pay in time. */
export const fates = ['pay', 'lapse', 'cancel', 'decline'] as const;
export type FateName = (typeof fates)[number];

export interface Fate {
  name: FateName;
  thinkMs: number;
  /** True: follows by server-sent events. False: polls. */
  byEvents: boolean;
  /** For `cancel`: the buyer cancels right after the 202. For `lapse`: the buyer starts a payment, but never finishes it. */
  early: boolean;
  captureDelayMs: number;
  repeat: number;
  /** At pickup, a unit of the order is missing. */
  lacksUnit?: boolean;
}

export interface Plan {
  seed: number;
  items: OfferedItem[];
  /** Sorted by `atMs`. */
  presses: Press[];
  /** In the order of their first attempt. */
  buyers: string[];
  /** What the buyer does with a reservation of this key; always the same for one seed. */
  fateOf(key: string): Fate;
}

/** Decides before the first request what all buyers will do. The same scenario, data and seed give the same plan. */
export function makePlan(scenario: Scenario, csv: string, seed: number = scenario.seed): Plan {
  const lines = parseDemand(csv, scenario.data.quantityMax);
  const items = offerItems(scenario.stock, productsInDemand(lines));
  const chance = new Chance(seed);
  const presses = pressesOf(scenario, { lines, items, chance }).toSorted((a, b) => a.atMs - b.atMs);
  return {
    seed,
    items,
    presses,
    buyers: [...new Set(presses.map((press) => press.buyer))],
    fateOf: (key) => fateOf(scenario, chance, key),
  };
}

/** A plan with only items, for callers that send their own attempts. */
export function planOf(items: OfferedItem[], fateOf: Plan['fateOf'] = noFate): Plan {
  return { seed: 0, items, presses: [], buyers: [], fateOf };
}

/** The same plan with new accounts, because an account's rate limits and blocks outlive a sale. */
export function withNewAccounts(plan: Plan, crowd: string): Plan {
  const presses = plan.presses.map((press) => ({
    ...press,
    buyer: `${crowd}-${press.buyer}`,
    key: `${crowd}-${press.key}`,
  }));
  const planned = (key: string): string => (key.startsWith(crowd) ? key.slice(crowd.length + 1) : key);
  return {
    ...plan,
    presses,
    buyers: plan.buyers.map((buyer) => `${crowd}-${buyer}`),
    fateOf: (key) => plan.fateOf(planned(key)),
  };
}

function noFate(): never {
  throw new Error('no buyer pays in this scenario');
}

function pressesOf(scenario: Scenario, input: Parameters<typeof replayLines>[1]): Press[] {
  const rule = scenario.attempts;
  switch (rule.rule) {
    case 'replay-lines':
      return replayLines(rule, input);
    case 'rush':
      return pressInRush(rule, input);
    case 'everybody':
      return pressEverybody(rule, input);
    case 'wait-in-line':
      return joinLine(rule, input);
    case 'enter-raffle':
      return enterRaffle(rule, input);
  }
}

export function fateOf(
  { fates: shares, manners, sale }: Pick<Scenario, 'fates' | 'manners'> & { sale?: Pick<Scenario['sale'], 'collect'> },
  chance: Chance,
  key: string,
): Fate {
  const bounds = [...cumulate([shares.pay, shares.lapse, shares.cancel]), 1];
  const name = fates[chance.choose(`fate|${key}`, bounds)] ?? 'lapse';
  const early = name === 'cancel' ? manners.cancelAtOnceShare : name === 'lapse' ? manners.openPageAndLeaveShare : 0;
  return {
    name,
    thinkMs: chance.between(`think|${key}`, manners.thinkMs),
    byEvents: chance.happens(`events|${key}`, manners.eventsShare),
    early: chance.happens(`early|${key}`, early),
    captureDelayMs: chance.happens(`late|${key}`, manners.lateCapture.share)
      ? chance.between(`delay|${key}`, manners.lateCapture.delayMs)
      : 0,
    repeat: chance.happens(`repeat|${key}`, manners.repeatedCallback.share) ? manners.repeatedCallback.times : 0,
    lacksUnit: chance.happens(`missing|${key}`, sale?.collect?.missingShare ?? 0),
  };
}
