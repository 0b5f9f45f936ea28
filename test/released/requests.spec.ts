import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import {
  callOfReleased,
  operationOfReleased,
  requests,
  toReleasedRequest,
  type ForwardedName,
  type UntypedCall,
} from '@floodgate/contracts';
import { forwardedOperations } from '@floodgate/contracts/api';
import { readRecording } from './released-data.js';

/** A call of the API, and the request that the release's gateway made of it. */
interface Recorded {
  operation: ForwardedName;
  call: UntypedCall;
  queue: string;
  name: string;
  request: Record<string, unknown>;
}

const recorded = readFileSync(new URL('986c9e1/requests.ndjson', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Recorded);

describe('during a rolling update from 986c9e1', () => {
  it.each(recorded)('an old service gets $operation as its own gateway sends it', (row) => {
    const sent = toReleasedRequest({ name: row.operation, json: JSON.stringify(row.call) })!;
    expect([requests[row.operation].to, sent.name, JSON.parse(sent.json)]).toEqual([row.queue, row.name, row.request]);
  });

  it.each(recorded)("a new service gets an old gateway's $name as the call", ({ operation, call, name, request }) => {
    expect(operationOfReleased(name)).toBe(operation);
    // A request without an actor gives no rights.
    const isOfBuyer = call.actor.roles.includes('buyer');
    const actor = request['actor'] ?? { accountId: isOfBuyer ? call.actor.accountId : 'unknown', roles: [] };
    const nowMs = request['nowMs'] ?? 0;
    const received = requests[operation].request.parse(callOfReleased(name, request));
    expect(received).toEqual({ ...call, actor, nowMs });
  });

  it('each operation that the release has, and that is forwarded now, is recorded', () => {
    const document = JSON.stringify(readRecording(path.join(import.meta.dirname, '986c9e1'), ['openapi']).openapi);
    const released = Object.keys(forwardedOperations).filter((name) =>
      new RegExp(`"operationId": ?"${name}"`).test(document),
    );
    expect(new Set(recorded.map(({ operation }) => operation))).toEqual(new Set(released));
  });
});
