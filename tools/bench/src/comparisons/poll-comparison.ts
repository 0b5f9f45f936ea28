import { connectedLoad, load } from '../load/load.js';
import { cpuPerOperation, startMeter, type Measurement } from '../measurement.js';
import { browserHeaders } from '../browser/browser-headers.js';
import { addressOf, type Subject } from '../subjects/subject.js';
import { keyFigure, times, type Comparison, type RoundOptions } from './comparison.js';

const paths: Readonly<Record<string, (saleId: string) => string>> = {
  stock: (saleId) => `/v1/sales/${saleId}/stock`,
  line: (saleId) => `/v1/sales/${saleId}/line`,
  description: (saleId) => `/v1/sales/${saleId}/description`,
  time: () => '/v1/time',
  page: (saleId) => `/sale/${saleId}`,
};
const names = Object.keys(paths);
/** With this many addresses, each stays below the rate limit. */
const visitors = 20_000;
const units = 1_000;
const warmUpSeconds = 2;
/** The requests whose code is compiled already. */
const warm = new Set<string>();

/** Measures the requests whose response is the same for all visitors. They have a browser's headers, and no ETag. */
export const poll: Comparison = {
  name: 'poll',
  title: 'Poll: what every open page reads, beside a bare request',
  operation: 'response',
  subjects: [...names, 'floor'],
  duet: true,
  keyFigures: names.map((name) => keyFigure(`CPU, ${name} ÷ bare request`, times(cpuPerOperation, name, 'floor'))),
  async measure(arena, name, options) {
    if (name === 'floor') {
      const floor = arena.subject(name);
      const { origin } = await floor.offer(0);
      return measureRequests(floor, { name, origin, path: '/early', status: 409 }, options);
    }
    const { floodgate } = arena;
    const { sale, stage, closeSale } = await floodgate.makeSale(units);
    const request = { name, origin: floodgate.origin, path: paths[name]!(sale.id), status: 200 };
    const measurement = await measureRequests(floodgate, request, options);
    await closeSale();
    await stage.close();
    return measurement;
  },
};

/** Only responses with this status count. */
interface PolledRequest {
  readonly name: string;
  readonly origin: URL;
  readonly path: string;
  readonly status: number;
}

async function measureRequests(
  { roots }: Subject,
  { name, origin, path, status }: PolledRequest,
  options: RoundOptions,
): Promise<Measurement> {
  const headers =
    name === 'page'
      ? browserHeaders(origin.host, 'document')
      : `${browserHeaders(origin.host, 'empty')}accept: application/json\r\n`;
  const request = (nth: number): string =>
    `GET ${path} HTTP/1.1\r\n${headers}x-forwarded-for: ${addressOf(nth % visitors)}\r\n\r\n`;
  const plan = { ...options, origin, request, perSecond: null };
  // A duet has a whole round for this.
  if (!options.duet && !warm.has(name)) await load({ ...plan, seconds: warmUpSeconds });
  warm.add(name);
  const play = await connectedLoad(plan);
  await options.duet?.meet();
  const used = startMeter(roots);
  const { answers, latencyMs, seconds } = await play();
  return { operations: answers.get(status) ?? 0, ...used(), seconds, latencyMs, answers: Object.fromEntries(answers) };
}
