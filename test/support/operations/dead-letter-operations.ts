import { randomUUID } from 'node:crypto';
import type pg from 'pg';
import { expectStatus } from '../api.js';
import { some, type AdminOperation } from './draft-operations.js';

const queue = 'notification.tell-buyer';

/** Operations that decide about dead letters. Each has dead letters of its own, which no replay can save. */
export const deadLetterOperations: Record<string, AdminOperation> = {
  replayDeadLetter: {
    role: 'operator',
    act: async ({ api, sql }) => {
      const { id } = await addDeadLetter(sql);
      expectStatus(200, await api.admin('operator', 'POST', `/dead-letters/${id}/replay`));
      return id;
    },
    entry: { action: 'replay-dead-letter', before: some({ state: 'waiting' }), after: some({ state: 'replayed' }) },
  },
  discardDeadLetter: {
    role: 'operator',
    act: async ({ api, sql }) => {
      const { id } = await addDeadLetter(sql);
      expectStatus(200, await api.admin('operator', 'POST', `/dead-letters/${id}/discard`, { reason: 'harmless' }));
      return id;
    },
    entry: {
      action: 'discard-dead-letter',
      reason: 'harmless',
      before: some({ state: 'waiting' }),
      after: some({ state: 'discarded' }),
    },
  },
  replayDeadLetterGroup: group('replay', 202, {}, { letters: 1 }),
  discardDeadLetterGroup: group('discard', 202, { reason: 'harmless' }, { letters: 1 }),
  prolongDeadLetterGroup: group('prolong', 200, { minutes: 60 }, { letters: 1 }),
};

function group(
  action: string,
  status: number,
  body: { reason?: string; minutes?: number },
  after: object,
): AdminOperation {
  return {
    role: 'operator',
    act: async ({ api, sql }) => {
      const { error } = await addDeadLetter(sql, `${action} this`);
      const request = { queue, error, ...body };
      expectStatus(status, await api.admin('operator', 'POST', `/dead-letter-groups/${action}`, request));
      return queue;
    },
    entry: {
      action: `${action}-dead-letters`,
      reason: body.reason ?? null,
      before: null,
      after: some({ error: `${action} this`, ...after }),
    },
  };
}

/** Creates a dead letter that concerns no order, but has a time limit like those that do. */
export async function addDeadLetter(
  sql: pg.Client,
  error = 'test',
): Promise<{ id: string; queue: string; error: string }> {
  const id = `dl-${randomUUID()}`;
  await sql.query(
    `INSERT INTO orders.dead_letter (id, queue, name, message_id, body, headers, reason, first_error, last_error,
       attempts, occurred_at, reservation_ids, close_at)
     VALUES ($1, $2, 'order.paid', $1, '{}', '{}', 'test', 'test', $3, 1, now(), '{}', now() + interval '30 minutes')`,
    [id, queue, error],
  );
  return { id, queue, error };
}
