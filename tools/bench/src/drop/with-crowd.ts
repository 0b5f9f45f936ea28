import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { repositoryRoot } from '@floodgate/local-platform/config.js';
import { edgeHost, InstalledEdge, memoryLimits } from '@floodgate/local-platform/edge/installed-edge.js';
import { watchPanels } from '@floodgate/local-platform/observe/panel-check.js';
import type { RoundOptions } from '../comparisons/comparison.js';
import { deleteEntries } from '../crowd/stored-entries.js';
import { makeOpeningSale } from '../opening/opening-sale.js';
import { filesOf, loadStorefront } from '../opening/storefront.js';
import { pinned } from '../pinned.js';
import type { Roots } from '../process-cpu.js';
import type { BenchSale } from '../subjects/bench-sale.js';
import type { FloodgateSubject } from '../subjects/floodgate-subject.js';
import { CrowdWatch } from './crowd-watch.js';
import { Generator } from './generator.js';
import { serveStatically } from './static-files.js';
import type { CrowdPlan } from './visitor-group.js';

interface CrowdShape extends Pick<CrowdPlan, 'visitors' | 'perSecond'> {
  /** `drop`: the sale opens as the last visitor arrives. `queue`: it never opens. `files`: nginx alone serves the page. */
  readonly kind: 'drop' | 'queue' | 'files';
}

/** A crowd that is ready to arrive at a sale behind the one-server proxy. */
export interface Venue {
  readonly made: BenchSale;
  readonly units: number;
  /** The measured processes, which share one core. */
  readonly roots: Roots;
  /** Those of the installation's containers, in bytes. */
  readonly memoryLimits: Readonly<Record<string, number>>;
  readonly generator: Generator;
  readonly watch: CrowdWatch;
  /** Ends the check of the dashboards, if there is one. @returns its report */
  readonly readPanels: () => Promise<string[]>;
}

const unitsMax = 500;
const sizes = 8;
/** The platform's default. */
const usualDrawSeconds = 60;
/** The time to arm a drop's sale and prepare the generator. */
const preparationMs = 12_000;
/** Soon enough that the sale is armed, and late enough that the draw does not fall into the measurement. */
const distantOpeningMs = 590_000;
const arrivalMaxMs = 450_000;

/** Sets up the proxy, a sale and the load generator, measures, and removes them again. */
export async function withCrowd<T>(
  subject: FloodgateSubject,
  { kind, visitors, perSecond }: CrowdShape,
  options: RoundOptions,
  measure: (venue: Venue) => Promise<T>,
): Promise<T> {
  const { run, checkout } = subject;
  const { gatewayUrl, jwtSecret } = run;
  const { units, opensInMs, drawSeconds } = termsOf({ kind, visitors, perSecond });
  const storefront = await loadStorefront(checkout);
  const limits = memoryLimits(checkout);
  limits['proxy'] = Math.round(limits['proxy']! * options.proxyMemory);
  const isOwn = checkout === repositoryRoot();
  const generator = new Generator(visitors);
  const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-crowd-'));
  const cleanups: (() => Promise<unknown>)[] = [];
  const startEdge = async (changes: Record<string, string>): Promise<InstalledEdge> => {
    const edge = await InstalledEdge.start({
      gatewayUrl,
      changes,
      memoryBytes: limits['proxy'],
      checkout: isOwn ? undefined : checkout,
    });
    cleanups.push(() => edge.stop());
    return edge;
  };
  try {
    // Whatever can start before the sale does, because the sale's clock does not wait for an installation.
    let edge = kind === 'files' ? null : await startEdge({});
    const panels = options.panels && isOwn && kind === 'drop' ? await watchPanels(run, edge!, folder) : null;
    let panelLines: Promise<string[]> | undefined;
    const readPanels = async (): Promise<string[]> => (panelLines ??= panels?.finish()) ?? [];
    cleanups.push(readPanels);
    const opensAtMs = Date.now() + opensInMs;
    const made = await makeOpeningSale(run, { units, sizes, opensAtMs, drawSeconds });
    cleanups.push(() => made.stage.close());
    const saleId = made.sale.id;
    edge ??= await startEdge(await serveStatically(gatewayUrl, [`/sale/${saleId}`, ...filesOf(storefront)], folder));
    const sale = { saleId, itemIds: made.sale.items.map(({ id }) => id), storefront, gatewayUrl, jwtSecret };
    const proxy = { servername: edgeHost, port: edge.ports.https };
    await generator.prepare({ ...sale, proxy, visitors, perSecond, onlyFiles: kind === 'files' });
    const roots = { ...subject.roots, proxy: edge.pid, ...(panels ? { prometheus: panels.pid } : {}) };
    const watch = new CrowdWatch(
      roots,
      generator,
      [subject.providerPid],
      kind === 'drop' ? opensAtMs : Date.now(),
      options,
    );
    const venue = {
      made,
      units,
      roots,
      generator,
      watch,
      readPanels,
      memoryLimits: limits,
    };
    const result = await pinned(roots, () => measure(venue), [subject.providerPid, ...generator.pids]);
    await generator.stop();
    if (kind !== 'drop') await discard(made);
    return result;
  } finally {
    await generator.stop();
    await Promise.allSettled(cleanups.map((cleanup) => cleanup()));
    rmSync(folder, { recursive: true, force: true });
  }
}

/** A small crowd gets fewer units, and a quick one a later draw. @throws if the crowd is too small or too slow */
function termsOf({ kind, visitors, perSecond }: CrowdShape): { units: number; opensInMs: number; drawSeconds: number } {
  if (visitors < 2 * sizes) throw new Error(`a crowd needs at least ${2 * sizes} visitors`);
  const arrivalMs = Math.round((visitors * 1_000) / perSecond);
  if (arrivalMs > arrivalMaxMs)
    throw new Error(`all visitors must arrive within ${arrivalMaxMs / 1_000} s: raise --rate`);
  const units = Math.min(unitsMax, Math.floor(visitors / 2));
  return kind === 'drop'
    ? {
        units,
        opensInMs: preparationMs + arrivalMs,
        drawSeconds: Math.min(usualDrawSeconds, Math.ceil(arrivalMs / 2_000)),
      }
    : { units, opensInMs: distantOpeningMs, drawSeconds: usualDrawSeconds };
}

async function discard({ stage, sale, staff }: BenchSale): Promise<void> {
  await deleteEntries(stage.run.postgres.url, sale.id, 'queue');
  await staff.operator.move('withdrawSale', sale.id, 'WITHDRAWN');
}
