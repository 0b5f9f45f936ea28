import { mkdirSync, rmSync } from 'node:fs';

import { repositoryRoot } from '@floodgate/local-platform/config.js';
import { mapAtOnce } from '@floodgate/platform/load';
import { planOf } from '@floodgate/scenario/plan/plan.js';
import { Stage } from '@floodgate/scenario/stage.js';
import { figure } from '../bench-table.js';
import { buildCheckout } from '../other-checkout.js';
import { rotated } from '../statistics.js';
import type { Outcome, Sample } from './feature-report.js';
import { fullName, type Action, type Feature, type Scene, type Suite } from './feature.js';
import { Chromium } from './chromium.js';
import { Shop } from './shop.js';
import { Site, sizeNames } from './site.js';

export interface FeatureOptions {
  readonly suites: readonly Suite[];
  readonly rounds: number;
  /** Another checkout, whose platform is measured too; null: none. */
  readonly against: string | null;
  /** The folder for data and logs. Data is removed afterwards, logs only if nothing failed. */
  readonly stateDir: string;
  readonly signal: AbortSignal;
  /** Aborted to skip the orderly shutdown. */
  readonly hurry?: AbortSignal;
  readonly note: (line: string) => void;
  /** Called after each suite with all outcomes until then. */
  readonly eachSuite: (outcomes: readonly Outcome[]) => void;
}

/** A read is repeated in several windows, and the cheapest counts, because a periodic job can fall into any one of them. */
const readWindows = 3;
const readWindowMs = 40;
const cleanUpsAtOnce = 16;

/** Starts a platform per version and size, measures the suites one after the other, and stops everything. */
export async function runFeatures(options: FeatureOptions): Promise<Outcome[]> {
  const { suites, against, stateDir, signal } = options;
  mkdirSync(stateDir, { recursive: true, mode: 0o700 });
  if (against !== null) await buildCheckout(against, options);
  const sites = sizeNames.flatMap((size) => [
    new Site('this', size, repositoryRoot(), options),
    ...(against === null ? [] : [new Site('other', size, against, options)]),
  ]);
  options.hurry?.addEventListener('abort', () => sites.forEach(({ platform }) => platform.killNow()), { once: true });
  const chromium = new Chromium();
  const outcomes: Outcome[] = [];
  try {
    await Promise.all(sites.map(({ platform }) => platform.start()));
    for (const [at, suite] of suites.entries()) {
      const note = (line: string): void => options.note(`suite ${at + 1} of ${suites.length} · ${line}`);
      outcomes.push(...(await runSuite(suite, sites, chromium, { ...options, note })));
      options.eachSuite(outcomes);
    }
  } catch (error) {
    throw signal.aborted ? new Error('stopped', { cause: error }) : error;
  } finally {
    await Promise.all([chromium.stop(), ...sites.map(({ platform }) => platform.stop())]);
    for (const { platform } of sites) rmSync(platform.stateDir, { recursive: true, force: true });
  }
  if (outcomes.some(({ failure }) => failure)) options.note(`the platforms' logs are in ${stateDir}`);
  else rmSync(stateDir, { recursive: true, force: true });
  return outcomes;
}

async function runSuite(
  suite: Suite,
  sites: readonly Site[],
  chromium: Chromium,
  { rounds, signal, note }: FeatureOptions,
): Promise<Outcome[]> {
  const shops = sites
    .filter((site) => site.has(suite.needs))
    .map((site) => {
      const size = suite.sizes[sizeNames.indexOf(site.sizeName)]!;
      return new Shop(site, size, new Stage(site.platform.run, planOf([])), chromium);
    });
  const stop = (): void => shops.forEach(({ stage }) => stage.pauses.stop());
  signal.addEventListener('abort', stop, { once: true });
  try {
    note(`preparing ${suite.sizes.map((size) => size.toLocaleString('en')).join(' and ')} ${suite.unit}`);
    const scenes = await Promise.allSettled(shops.map(async (shop) => ({ ...(await suite.build(shop)), shop })));
    await Promise.all(shops.map(({ site }) => site.rest(signal)));
    const turns = suite.features.map((feature) =>
      shops.flatMap(({ site }, at) => {
        const { version, sizeName } = site;
        const outcome: Outcome = { feature: fullName(suite, feature), version, sizeName, samples: [] };
        return site.has(feature.needs) ? [{ feature, built: scenes[at]!, outcome }] : [];
      }),
    );
    for (let round = 0; round < rounds; round++)
      for (const { feature, built, outcome } of turns.flatMap((turn) => rotated(turn, round))) {
        if (outcome.failure) continue;
        try {
          if (built.status === 'rejected') throw built.reason;
          outcome.samples.push(await measure(feature, built.value, signal));
        } catch (error) {
          outcome.failure = (error as Error).message.replaceAll(/\s+/g, ' ');
        }
        signal.throwIfAborted();
        note(`round ${round + 1} of ${rounds} · ${lineOf(outcome)}`);
      }
    await Promise.all(shops.map((shop) => cleanUp(shop, 0, signal)));
    return turns.flat().map(({ outcome }) => outcome);
  } finally {
    signal.removeEventListener('abort', stop);
    await Promise.all(shops.map(({ stage }) => stage.close()));
  }
}

async function measure(feature: Feature<object>, scene: Scene<object>, signal: AbortSignal): Promise<Sample> {
  const { shop } = scene;
  const { site } = shop;
  const kept = shop.cleanUps.length;
  try {
    const action = await feature.prepare(scene);
    if (feature.timing === 'read') return await timeRead(action, site);
    if (feature.timing === 'job' && shop.cleanUps.length > kept) await site.settle(signal);
    const before = site.cpuUs();
    const startedAtMs = performance.now();
    const { clientUs = 0 } = (await action()) ?? {};
    const wallMs = performance.now() - startedAtMs;
    if (feature.timing === 'job') await site.settle(signal);
    return { wallMs, platformMs: (site.cpuUs() - before) / 1_000, clientMs: clientUs / 1_000 };
  } finally {
    await cleanUp(shop, kept, feature.timing === 'job' ? signal : null);
  }
}

async function timeRead(action: Action, site: Site): Promise<Sample> {
  await action(); // The first call compiles its schemas and statements.
  const windows: Sample[] = [];
  while (windows.length < readWindows) {
    const before = site.cpuUs();
    const startedAtMs = performance.now();
    let calls = 0;
    for (; calls === 0 || performance.now() - startedAtMs < readWindowMs; calls++) await action();
    const wallMs = (performance.now() - startedAtMs) / calls;
    windows.push({ wallMs, platformMs: (site.cpuUs() - before) / 1_000 / calls, clientMs: 0 });
  }
  return windows.reduce((least, window) => (window.platformMs < least.platformMs ? window : least));
}

/** Runs all but the first `kept` clean-ups. With a signal, it also waits for the work that they cause. */
async function cleanUp({ cleanUps, site }: Shop, kept: number, signal: AbortSignal | null): Promise<void> {
  const due = cleanUps.splice(kept);
  await mapAtOnce(due, cleanUpsAtOnce, (one) => one());
  if (signal && due.length > 0) await site.settle(signal);
}

function lineOf({ feature, version, sizeName, samples, failure }: Outcome): string {
  const last = samples.at(-1)!;
  const result = failure
    ? `failed: ${failure}`
    : `${figure(last.wallMs)} ms, CPU ${figure(last.platformMs + last.clientMs)} ms`;
  return `${feature} · ${sizeName}${version === 'other' ? ', other version' : ''} · ${result}`;
}
