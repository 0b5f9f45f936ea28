import { entryRequest } from '@floodgate/platform/load';

import { crowdSaleOf } from '../crowd/crowded-sale.js';
import { readLockedUs, underLock } from '../crowd/queue-lock.js';
import { deleteEntries } from '../crowd/stored-entries.js';
import { connectedLoad } from '../load/load.js';
import { cpuPerOperation, startMeter, type Measurement } from '../measurement.js';
import type { BenchTerms } from '../subjects/bench-sale.js';
import type { FloodgateSubject } from '../subjects/floodgate-subject.js';
import { extraFigure, keyFigure, times, type Comparison, type RoundOptions } from './comparison.js';

interface Way extends BenchTerms {
  readonly type: 'queue' | 'raffle';
  readonly units: number;
}

/** Soon enough that the sale is armed, and late enough that no draw falls into a round. */
const decidedInSeconds = 590;
const ways: Readonly<Record<string, Way>> = {
  'before the draw': { type: 'queue', units: 1_000, opensInSeconds: decidedInSeconds },
  // The first buyer gets the only unit, so no orders are measured.
  'sold out': { type: 'queue', units: 1 },
  raffle: { type: 'raffle', units: 1_000, entriesCloseAfterSeconds: decidedInSeconds },
};
const inPostgres = 'CPU-µs in Postgres per entry';
const warm = new Set<Way>();

/** Measures a durable entry, and the parts of it that more instances can't share. */
export const entry: Comparison = {
  name: 'entry',
  title: 'Entry: a new buyer joins a queue before its draw or once the open sale has sold out, or enters a raffle',
  operation: 'entry',
  subjects: Object.keys(ways),
  figures: 'shared by all instances',
  duet: true,
  keyFigures: [keyFigure('CPU, queue entry ÷ raffle entry', times(cpuPerOperation, 'before the draw', 'raffle'))],
  versionKeyFigures: (ours, others) =>
    (ways[ours]!.type === 'queue' ? [underLock, inPostgres] : [inPostgres]).map((name) =>
      keyFigure(`${ours}: ${name} ÷ the other version`, times(extraFigure(name), ours, others)),
    ),
  async measure({ floodgate }, name, options) {
    const way = ways[name]!;
    // A duet has its own warm-up round.
    if (!options.duet && !warm.has(way)) await measureEntries(floodgate, way, options);
    warm.add(way);
    return measureEntries(floodgate, way, options);
  },
};

async function measureEntries(subject: FloodgateSubject, way: Way, options: RoundOptions): Promise<Measurement> {
  const made = await subject.makeSale(way.units, way);
  const sale = crowdSaleOf(made);
  const request = (buyer: number): string => entryRequest(sale, buyer, way.type);
  const play = await connectedLoad({ ...options, origin: sale.origin, request, perSecond: null });
  const lockedBeforeUs = await readLockedUs(subject);
  await options.duet?.settle();
  const used = startMeter(subject.roots);
  const { answers, latencyMs, seconds } = await play();
  await options.duet?.settle();
  const cost = used();
  await options.duet?.meet();
  const lockedUs = (await readLockedUs(subject)) - lockedBeforeUs;
  await deleteEntries(subject.servers.postgres.url, sale.id, way.type);
  await made.staff.operator.move('withdrawSale', sale.id, 'WITHDRAWN');
  await made.stage.close();
  const operations = answers.get(200) ?? 0;
  const extra = {
    ...(way.type === 'queue' && { [underLock]: lockedUs / operations }),
    [inPostgres]: cost.cpuUs['postgres']! / operations,
  };
  return { operations, ...cost, seconds, latencyMs, answers: Object.fromEntries(answers), extra };
}
