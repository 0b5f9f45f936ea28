import type pg from 'pg';
import { expect } from '@jest/globals';
import type { CliOptions, CliRun } from '../cli.js';
import { addDeadLetter } from '../operations/dead-letter-operations.js';
import { eventually } from '../eventually.js';
import type { SaleFixtures } from '../samples/sale-fixtures.js';

export interface DeadLetterStage {
  readonly fixtures: SaleFixtures;
  readonly sql: pg.Client;
  readonly ended: (exit: number, args: string, options?: CliOptions) => Promise<CliRun>;
}

/** Long, because the machine may be busy. */
const patiently = { timeoutMs: 90_000 };
const ofPoisoned = '--queue order.place-order --error poisoned';

/** Test cases of the commands about queues and dead letters. */
export const deadLetterCases = (stage: () => DeadLetterStage): Record<string, () => Promise<void>> => ({
  health: async () => {
    // A dead letter gives the verdict a known cause, whatever earlier tests have left behind.
    await stage().fixtures.keptOrder();
    await eventually(async () => {
      const { out } = await stage().ended(1, 'health');
      expect(out).toMatch(/^RabbitMQ queue \S+ has \d+ dead letters?\.$.*messages\.md#dead-letters.*^postgres +ok/ms);
    }, patiently);
  },
  'queues list': async () => {
    expect((await stage().ended(0, 'queues list')).out).toMatch(/^order\.place-order +\d+ +\S+ +\S+ +\d+ +\d+ +1$/m);
  },
  'dead-letters groups': async () => {
    await stage().fixtures.keptOrder();
    expect((await stage().ended(0, 'dead-letters groups')).out).toMatch(
      /^order\.place-order +\d+ +\d+ +2.+Z +2.+Z +would-die-again +error: poisoned account$/m,
    );
  },
  'dead-letters prolong': async () => {
    await stage().fixtures.keptOrder();
    await stage().ended(2, `dead-letters prolong ${ofPoisoned}`);
    await stage().ended(2, `dead-letters prolong ${ofPoisoned} --minutes 1441`);
    expect((await stage().ended(0, `dead-letters prolong ${ofPoisoned} --minutes 90`)).out).toMatch(
      /^orders waiting on \d+ dead letters will stay open until 2.+Z$/m,
    );
  },
  'dead-letters list': async () => {
    const { letter } = await stage().fixtures.keptOrder();
    expect((await stage().ended(0, 'dead-letters list')).out).toMatch(
      new RegExp(`^${letter} +waiting +order\\.place-order +place-order +8 +1 .*poisoned account`, 'm'),
    );
    const listed = (await stage().ended(0, 'dead-letters list --state waiting --json --limit 1000')).json();
    expect(listed.items).toContainEqual(expect.objectContaining({ id: letter, state: 'waiting' }));
    expect((await stage().ended(0, 'dead-letters list --state discarded --json')).json().items).not.toContainEqual(
      expect.objectContaining({ id: letter }),
    );
  },
  'dead-letters show': async () => {
    const { letter, orderId } = await stage().fixtures.keptOrder();
    expect((await stage().ended(0, `dead-letters show ${letter}`)).out).toMatch(
      new RegExp(`^body +\\{.*${orderId}`, 'm'),
    );
    expect((await stage().ended(1, 'dead-letters show dl-none')).err).toMatch(/NOT_FOUND.*\(request .+\)/);
  },
  'dead-letters replay': async () => {
    const { letter, orderId, buyer } = await stage().fixtures.poisonedOrder();
    const outcome = async (exit: number, args = '') =>
      (await stage().ended(exit, `dead-letters replay ${letter} --json${args}`)).json().outcome as string;
    expect(await outcome(1, ' --dry-run')).toMatch(/^would-die-again: .*poisoned account/);
    const settled = await stage().fixtures.letterRow(letter);
    expect(await outcome(0)).toBe('republished');
    await eventually(async () => {
      const { state, changed } = await stage().fixtures.letterRow(letter);
      expect([state, changed > settled.changed]).toEqual(['waiting', true]);
    }, patiently);
    await stage().sql.query(`UPDATE public.poison SET active = false`);
    expect(await outcome(0, ' --dry-run')).toBe('would-be-processed: 1 STUCK to PENDING');
    expect((await buyer.reservation(orderId)).body.state).toBe('QUEUED');
    expect(await outcome(0)).toBe('republished');
    const ordered = await buyer.until(orderId, ['ORDERED'], 60_000);
    // As if the consumer had died before it acknowledged the message.
    await stage().sql.query(`UPDATE orders.dead_letter SET state = 'waiting' WHERE id = $1`, [letter]);
    expect(await outcome(0, ' --dry-run')).toMatch(/^would-be-acknowledged: /);
    expect(await outcome(0)).toBe('republished');
    expect((await buyer.reservation(orderId)).body).toEqual(ordered);
    expect(await outcome(0, ' --dry-run')).toBe('already-replayed');
    await stage().sql.query(`UPDATE public.poison SET active = true`);
    await stage().fixtures.keptOrder();
    expect((await stage().ended(1, `dead-letters replay ${ofPoisoned} --dry-run`)).out).toContain('would-die-again');
    expect((await stage().ended(1, `dead-letters replay ${ofPoisoned}`)).out).toMatch(
      /^0 of \d+ dead letters in order\.place-order processed; stopped because 1 failed again: .*poisoned account$/m,
    );
    await stage().ended(2, 'dead-letters replay');
    await stage().ended(2, `dead-letters replay ${letter} ${ofPoisoned}`);
    await stage().ended(1, 'dead-letters replay --queue order.place-order --error no-such-error');
  },
  'dead-letters discard': async () => {
    const { letter, orderId, buyer } = await stage().fixtures.poisonedOrder();
    await stage().ended(2, `dead-letters discard ${letter} --yes`);
    await stage().ended(2, `dead-letters discard ${letter} --reason broken`);
    expect((await stage().ended(0, `dead-letters discard ${letter} --reason broken --yes`)).out).toBe(
      `${letter} is discarded\n`,
    );
    expect(await buyer.until(orderId, ['RELEASED'], 60_000)).toMatchObject({ reason: 'order-rejected' });
    await stage().ended(1, `dead-letters replay ${letter}`);
    const { queue } = await addDeadLetter(stage().sql, 'give this up');
    expect(
      (await stage().ended(0, `dead-letters discard --queue ${queue} --error up --reason broken --yes`)).out,
    ).toContain(`1 of 1 dead letters in ${queue} discarded`);
  },
});
