import { setTimeout as delay } from 'node:timers/promises';
import { connectedLoad } from '../load/load.js';
import { totalUs } from '../measurement.js';
import { readCpu, readMemory, usedBetween } from '../process-cpu.js';
import type { FloodgateSubject } from '../subjects/floodgate.subject.js';
import { atMost, extraOf, type Comparison } from './comparison.js';

const attemptsPerSecond = 3_000;
/** Units of the sale for each second of the load. All other attempts are refused, as in most flash sales. */
const unitsPerSecond = 300;
/** As many as one gateway serves. Twenty pages would need less CPU time than the difference between two idle seconds. */
const pages = 200;
const usualPages = 20;
const share = 'twenty pages ÷ sale, %';

/** Measures what open live pages cost, compared with the sale that they show. */
export const live: Comparison = {
  name: 'live',
  title: `${pages} people watch the live page of a sale; the sale before had ${attemptsPerSecond.toLocaleString('en')} attempts a second`,
  operation: 'open page',
  subjects: ['floodgate'],
  targets: [atMost('CPU of twenty live pages, % of the sale', extraOf('floodgate', share), { must: 1, stretch: 0.5 })],
  async measure({ floodgate }, _name, { seconds, ...options }) {
    const { origin, request } = await floodgate.offer(unitsPerSecond * seconds);
    const play = await connectedLoad({ ...options, seconds, origin, request, perSecond: attemptsPerSecond });
    const used = async (work: Promise<unknown>): Promise<Record<string, number>> => {
      const before = readCpu(floodgate.roots);
      await work;
      return usedBetween(before, readCpu(floodgate.roots));
    };
    const pause = (): Promise<void> => delay(seconds * 1_000, undefined, options);
    const sale = await used(play());
    await pause(); // Until all orders are stored.
    const idle = await used(pause());
    const saleId = /sales\/(\w+)\//.exec(request(0))![1]!;
    const stop = await watch(floodgate, new URL(`/v1/admin/live?saleId=${saleId}`, origin));
    try {
      const watched = await used(pause());
      const cpuUs = Object.fromEntries(Object.entries(watched).map(([one, us]) => [one, us - idle[one]!]));
      return {
        operations: pages,
        seconds,
        cpuUs,
        memoryBytes: readMemory(floodgate.roots),
        extra: { [share]: (100 * totalUs(cpuUs) * usualPages) / pages / totalUs(sale) },
      };
    } finally {
      stop();
    }
  },
};

/** Opens the pages' streams, and reads them. @returns stop */
async function watch(subject: FloodgateSubject, url: URL): Promise<() => void> {
  const stop = new AbortController();
  const headers = { authorization: `Bearer ${subject.staffToken('operator', 'bench-operator')}` };
  const read = async (body: AsyncIterable<Uint8Array>): Promise<void> => {
    for await (const _ of body);
  };
  for (let page = 0; page < pages; page++) {
    const { status, body } = await fetch(url, { headers, signal: stop.signal });
    if (status !== 200 || !body) throw new Error(`a live page got ${status}`);
    read(body).catch(() => undefined); // It is aborted at the end.
  }
  return () => stop.abort();
}
