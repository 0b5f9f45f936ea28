import { poisonPrefix } from './message-faults.js';
import type { Arena } from './arena.js';

const pollMs = 500;
const settleMs = 60_000;

/** The ids of all reservations with which the platform tried to get the units for a late payment again. */
export async function boughtAgain(arena: Arena): Promise<ReadonlySet<string>> {
  const rows = await arena.query<{ rid: string }>('SELECT new_rid AS rid FROM orders.reacquisition');
  return new Set(rows.map(({ rid }) => rid));
}

/** Counts the dead letters of unreadable messages, and lists all others. Waits a while until all unreadable ones are there. */
export async function countDeadLetters(
  arena: Arena,
  poisoned: number,
): Promise<{ poisoned: number; others: readonly string[] }> {
  const read = async () => {
    const rows = await arena.query<{ messageId: string; text: string }>(
      `SELECT message_id AS "messageId", queue || ' ' || name || ': ' || last_error AS text FROM orders.dead_letter ORDER BY seq`,
    );
    const others = rows.filter(({ messageId }) => !messageId.startsWith(poisonPrefix)).map(({ text }) => text);
    return { poisoned: rows.length - others.length, others };
  };
  return arena.pauses.poll(read, (found) => found.poisoned >= poisoned, { everyMs: pollMs, withinMs: settleMs });
}
