import { packItems, requests, type RequestOf, type MessageName } from '@floodgate/contracts';
import {
  encodeBody,
  parseBy,
  Publisher,
  RequestClient,
  SeparateObjects,
  Shutdown,
  warmUpMaxMs,
} from '@floodgate/platform';
import { Redis } from 'ioredis';
import { AppModule } from '../app.module.js';
import { StockBroadcaster } from '../stock-updates/stock-broadcaster.js';
import { Fence } from '../fence/fence.js';
import { LaneRegistry } from '../fence/lane-registry.js';
import { ConfirmedRelayEntries } from '../relay/confirmed-relay-entries.js';
import { LaneTransfer } from '../reserve/lane-transfer.js';
import { ReserveController } from '../reserve/reserve.controller.js';

/** The number of simulated requests. It is enough for the JavaScript engine to optimize the code. More would delay the start. */
const batches = 1_500;
const attemptsPerBatch = 16;
const saleId = 'WarmUp';

/**
 * Runs the code for reservations many times before real buyers come, so that it is fast from the start. Redis and the broker are replaced
 * by objects that store and send nothing.
 */
export async function warmUpSeckill(maxMs: number = warmUpMaxMs('production')): Promise<void> {
  const lanes = new LaneRegistry();
  const lane = lanes.obtain(saleId, 0);
  lane.epoch = 1;
  lane.open = true;
  const redis = {
    evalsha: (_sha: string, keys: number, ...args: unknown[]) => Promise.resolve(reply(args.slice(keys))),
  };
  const publisher = {
    hasTransport: () => true,
    publish: (name: MessageName, body: unknown) => Promise.resolve(void encodeBody(name, body)),
  };
  const objects = new SeparateObjects(AppModule.with({ REDIS_URL: '' }), [
    [Redis, redis],
    [Publisher, publisher],
    [RequestClient, {}],
    [Shutdown, new Shutdown()],
    [LaneRegistry, lanes],
    [Fence, { findLane: () => Promise.resolve(lane) }],
    [StockBroadcaster, { touch: () => undefined }],
    [ConfirmedRelayEntries, { add: () => undefined }],
    [LaneTransfer, {}],
  ]);
  const controller = objects.get(ReserveController);
  const untilMs = performance.now() + maxMs;
  for (let nth = 0; nth < batches && performance.now() < untilMs; nth++) {
    // Parses and checks the request and the response, as the messaging code does.
    const request = parseBy(requests.reserve.request, JSON.parse(JSON.stringify(batch(nth))));
    const response = await controller.reserve(request.data!);
    JSON.stringify(parseBy(requests.reserve.response, response).data);
    if (response.results[0]?.word !== 'reserved')
      throw new Error(`the warm-up got ${JSON.stringify(response.results[0])}`);
  }
}

const batch = (nth: number): RequestOf<'reserve'> => ({
  saleId,
  lane: 0,
  deadlineAtMs: Date.now() + 1_000,
  attempts: Array.from({ length: attemptsPerBatch }, (_, at) => ({
    rid: `${saleId}.${nth}.${at}`,
    accountId: `buyer-${at}`,
    ipHash: '',
    gate: 'clear',
    items: packItems([{ itemId: `${saleId}-1`, quantity: 1 }]),
  })),
});

/** The reply of reserve.lua if every attempt gets its units. The script has three general arguments, and then five for each attempt. */
const reply = (args: readonly unknown[]): string[] => {
  const nowMs = String(Date.now());
  const admitted = Array.from({ length: (args.length - 3) / 5 }, (_, at) => `reserved|${at + 1}|${nowMs}`);
  return ['selling', nowMs, '0', '0-1', ...admitted];
};
