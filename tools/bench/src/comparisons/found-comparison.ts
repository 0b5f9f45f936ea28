import { LatencyRecorder } from '@floodgate/platform/load';
import { connectedLoad } from '../load/load.js';
import { startMeter } from '../measurement.js';
import { paidOrders as orders, questionsOf, withPaidOrders } from '../subjects/paid-orders.js';
import { atMost, extraOf, type Comparison } from './comparison.js';

/** Orders that buyers make meanwhile. */
const perSecond = 200;
const unlimitedUnits = 1_000_000;
/** Staff with this many accounts stay below the rate limit. */
const people = 50;
const slowest = 'slowest p99 ms';

/** Measures how long staff wait for a page of orders, with a million paid orders in 500 sales, while another sale sells. */
export const found: Comparison = {
  name: 'found',
  title: `Staff look for orders among ${orders.toLocaleString('en')} paid ones, while a sale sells ${perSecond} a second: p99`,
  operation: 'page of orders',
  subjects: ['floodgate'],
  figures: 'ms',
  targets: [atMost('p99 of the slowest question, ms', extraOf('floodgate', slowest), { must: 100, stretch: 50 })],
  async measure({ floodgate, servers }, _name, options) {
    await withPaidOrders(servers.postgres.url, options.signal);
    const { origin, request } = await floodgate.offer(unlimitedUnits);
    const play = await connectedLoad({ ...options, origin, request, perSecond });
    const used = startMeter(floodgate.roots);
    const untilMs = performance.now() + options.seconds * 1_000;
    const sale = play();
    const latencies = new Map<string, LatencyRecorder>();
    const all = new LatencyRecorder();
    let requested = 0;
    for (; performance.now() < untilMs && !options.signal.aborted; requested++)
      for (const [question, of] of Object.entries(questionsOf(orders))) {
        const [role, path] = of(requested);
        const account = role === 'merchant' ? `paid-m${requested % people}` : `staff-${requested % people}`;
        const headers = { authorization: `Bearer ${floodgate.staffToken(role, account)}` };
        const sentMs = performance.now();
        const response = await fetch(new URL(path, origin), { headers });
        const { items } = (await response.json()) as { items?: unknown[] };
        if (response.status !== 200 || !items?.length)
          throw new Error(`${question} (${path}) got ${response.status} with no orders`);
        if (!latencies.has(question)) latencies.set(question, new LatencyRecorder());
        const tookMs = performance.now() - sentMs;
        latencies.get(question)!.add(tookMs);
        all.add(tookMs);
      }
    // The rest of the sale does not count as the cost of the questions.
    const { cpuUs } = used();
    await sale;
    const p99 = [...latencies].map(([question, { latency }]): [string, number] => [question, latency.p99]);
    return {
      operations: requested * latencies.size,
      ...used(),
      cpuUs,
      latencyMs: all.latency,
      extra: { [slowest]: Math.max(...p99.map(([, ms]) => ms)), ...Object.fromEntries(p99) },
    };
  },
};
