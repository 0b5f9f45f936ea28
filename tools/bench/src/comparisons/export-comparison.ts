import { setTimeout as sleep } from 'node:timers/promises';
import { Gateway } from '@floodgate/cli/gateway/gateway.client.js';

import { requestOf } from '@floodgate/contracts/api';
import { inPostgres } from '@floodgate/local-platform/infra/in-servers.js';
import { startMeter } from '../measurement.js';
import { readMemory } from '../process-cpu.js';
import { paidOrders, withPaidOrders } from '../subjects/paid-orders.js';
import type { FloodgateSubject } from '../subjects/floodgate-subject.js';
import { atMost, extraOf, type Comparison } from './comparison.js';
import { warmUp } from './sales.js';

const pollMs = 1_000;
const respondWithinMs = 300_000;
/** The services that work for an export. */
const services = ['gateway', 'order', 'fulfilment'] as const;
const mostMemory = 'most additional memory';
/** An export rests while a sale opens, and the bench has just opened some. */
const forgetOpenings = `UPDATE fulfilment.sale_recipient SET opens_at = opens_at - interval '1 hour'`;

/** Measures an export of all paid orders as CSV, from the request to the last byte of the file. */
export const exported: Comparison = {
  name: 'export',
  title: `${paidOrders.toLocaleString('en')} paid orders are exported as CSV`,
  operation: 'exported order',
  subjects: ['floodgate'],
  figures: 'MiB',
  targets: [
    atMost('seconds', (round) => round.get('floodgate')?.seconds ?? NaN, { must: 300, stretch: 120 }),
    atMost('most additional memory of a service, MiB', extraOf('floodgate', mostMemory), { must: 50, stretch: 25 }),
  ],
  warmUp,
  async measure({ floodgate, servers }, _name, { signal }) {
    await withPaidOrders(servers.postgres.url, signal);
    await inPostgres(servers.postgres.url, (database) => database.query(forgetOpenings));
    const memory = readMemory(floodgate.roots);
    const used = startMeter(floodgate.roots);
    const grown = new Map<string, number>(services.map((service) => [service, 0]));
    const watch = setInterval(() => {
      const now = readMemory(floodgate.roots);
      for (const [service, most] of grown)
        grown.set(service, Math.max(most, (now[service]! - memory[service]!) / 2 ** 20));
    }, pollMs);
    const { orders, bytes } = await exportAll(floodgate, signal).finally(() => clearInterval(watch));
    return {
      operations: orders,
      ...used(),
      extra: {
        file: bytes / 2 ** 20,
        [mostMemory]: Math.max(...grown.values()),
        ...Object.fromEntries([...grown].map(([service, most]) => [`additional memory: ${service}`, most])),
      },
    };
  },
};

async function exportAll(subject: FloodgateSubject, signal: AbortSignal): Promise<{ orders: number; bytes: number }> {
  const token = subject.staffToken('operator', 'exporter');
  const gateway = new Gateway({ url: subject.origin, token }, respondWithinMs, signal);
  let view = await gateway.call('startOrderExport', { body: { format: 'csv' } });
  const place = { path: { id: view.id } };
  while (view.state === 'WAITING') {
    await sleep(pollMs, undefined, { signal });
    view = await gateway.call('getOrderExport', place);
  }
  if (view.orders < paidOrders) throw new Error(`the export is ${view.state}, and has only ${view.orders} orders`);
  // The file is only counted, so that the speed of the disk is not measured.
  const url = new URL(requestOf('downloadOrderExport', place).url, subject.origin);
  const file = await fetch(url, { headers: { authorization: `Bearer ${token}` }, signal });
  if (!file.ok) throw new Error(`the download was answered ${file.status}: ${await file.text()}`);
  let bytes = 0;
  for await (const piece of file.body as AsyncIterable<Uint8Array>) bytes += piece.length;
  return { orders: view.orders, bytes };
}
