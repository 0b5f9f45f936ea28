import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from 'playwright-core';
import { withPicturesOnFailure } from '../../support/browser/picture.js';
import { brokenStorages } from '../../support/browser/storefront.js';
import type { TestRun } from '../../support/platform.js';
import type { Moment } from './buyer.js';
import { disturbances, sleepThroughOpening } from './disturbances.js';
import { Network } from './network.js';
import { Phone } from './phone.js';
import { planOf, type Plan } from './plan.js';
import { Violation } from './rules.js';
import { Shop } from './shop.js';
import { Visit } from './visit.js';

const device = {
  locale: 'en-GB',
  viewport: { width: 390, height: 664 },
  isMobile: true,
  hasTouch: true,
  reducedMotion: 'reduce',
} as const;
/** Longer than the wait for the turns of the others. */
const idleSecondsMax = 30;
/** A purchase takes about 15 moves, and each lost login 5 more. */
const movesMax = 100;

export interface Outcome {
  readonly steps: readonly string[];
  readonly moments: ReadonlySet<Moment>;
  /** The rule that the page has broken. */
  readonly broken: string | null;
}

/** One buyer goes from the link to the paid order, and meets the disturbances of the seed. */
export async function walk(browser: Browser, run: TestRun, seed: number): Promise<Outcome> {
  const plan = planOf(seed);
  const steps = [JSON.stringify(plan.setting)];
  const startMs = performance.now();
  const note = (line: string): void =>
    void steps.push(`${((performance.now() - startMs) / 1_000).toFixed(1).padStart(5)} s  ${line}`);
  const shop = new Shop(run, plan.setting);
  const network = new Network(shop, `198.18.${(seed >> 8) % 256}.${seed % 256}`, note);
  const context = await browser.newContext({
    ...device,
    proxy: { server: await network.start(), bypass: '<-loopback>' },
  });
  const errors: Error[] = [];
  context.on('weberror', (event) => errors.push(event.error()));
  const { login, storage } = plan.setting;
  await context.addInitScript(
    (login === 'earlier' ? shop.earlierLogin : '') + (storage === 'usual' ? '' : brokenStorages[storage]),
  );
  const phone = new Phone(context, await context.newPage(), network);
  const visit = new Visit(phone, shop, note);
  try {
    await shop.open();
    await withPicturesOnFailure(
      `walk-${seed}`,
      () => [phone.page],
      () => play(visit, plan),
    );
    if (errors[0]) throw new Violation('error', String(errors[0]));
    return { steps, moments: visit.buyer.past, broken: null };
  } catch (error) {
    const screen = await phone.look().catch(() => null);
    for (const thrown of errors) note(`a script has thrown ${String(thrown)}`);
    note(`${screen?.url} says: ${screen?.text.replaceAll('\n', ' | ')}`);
    return {
      steps,
      moments: visit.buyer.past,
      broken: error instanceof Violation ? error.message : String((error as Error).stack),
    };
  } finally {
    await context.close();
    network.stop();
    await shop.close();
  }
}

async function play(visit: Visit, plan: Plan): Promise<void> {
  const { phone, shop, buyer, note } = visit;
  const coming = new Set(plan.disturbances);
  if (plan.firstLoss) phone.network.lose(plan.firstLoss);
  note("the buyer opens the sale's link");
  await phone.open(shop.link);
  let [moves, idleSeconds] = [0, 0];
  while (!buyer.past.has('paid') || !visit.isDone(await phone.look())) {
    for (const one of coming) {
      // Not every walk has a login or a request. Their disturbances then come after the reservation.
      const isSkipped = ['email', 'login', 'request'].includes(one.after) && buyer.past.has('reservation');
      if (!buyer.past.has(one.after) && !isSkipped) continue;
      coming.delete(one);
      note(one.name);
      await disturbances[one.name](visit, one.die);
    }
    if (plan.sleeps && buyer.past.has('request') && Date.now() < shop.opensAtMs) {
      await sleepThroughOpening(visit);
      buyer.past.add('sleep');
    }
    await visit.checkWayToPay();
    const hasMoved = await visit.move(1_000);
    const untilOpeningMs = shop.opensAtMs - Date.now();
    if (!hasMoved && untilOpeningMs > 0 && buyer.past.has('request')) await sleep(Math.min(untilOpeningMs, 4_000));
    idleSeconds = hasMoved || untilOpeningMs > 0 ? 0 : idleSeconds + 1;
    if (idleSeconds > idleSecondsMax) throw new Violation('end', `the buyer has waited for ${idleSecondsMax} s`);
    if (hasMoved && ++moves > movesMax) throw new Violation('end', `the buyer has made ${movesMax} moves`);
  }
  await visit.checkEnd();
}
