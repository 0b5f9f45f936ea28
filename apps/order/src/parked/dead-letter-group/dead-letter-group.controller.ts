import {
  accept,
  because,
  refuse,
  refuseCursor,
  type Actor,
  type ResponseOf,
  type RequestOf,
  type Outcome,
  type View,
} from '@floodgate/contracts';
import { Answers, causeOf, Database, isoTime, type Transaction } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AdminActs } from '../../common/admin-acts.js';
import { replayable } from '../dead-letter/dead-letter.service.js';
import { parkedMaxMinutes } from '../dead-letter/dead-letter-timer.js';
import { ReplayRehearsal } from '../dead-letter/replay-rehearsal.js';
import { DeadLetterGroupStore, type GroupRow, type DeadLetterGroup } from './dead-letter-group.store.js';
import { DeadLetterRunStore, type WaitingRun } from './dead-letter-run.store.js';

/** A rehearsal locks the lane of its orders. So a list with many groups has predictions only for those that fit into this time. */
const rehearseWithinMs = 1_000;

/** A group as an operator names it: with its cause, or with the complete error of a letter. */
interface Named {
  queue: string;
  error: string;
}

/** The operators' actions on dead letters with the same cause. The gateway has checked their role. */
@Controller()
export class DeadLetterGroupController {
  constructor(
    private readonly database: Database,
    private readonly groups: DeadLetterGroupStore,
    private readonly runs: DeadLetterRunStore,
    private readonly replays: ReplayRehearsal,
    private readonly acts: AdminActs,
  ) {}

  @Answers('listDeadLetterGroups')
  async list({ query }: RequestOf<'listDeadLetterGroups'>): Promise<ResponseOf<'listDeadLetterGroups'>> {
    const { limit, cursor = null } = query;
    if (cursor !== null && !/^\d{1,15}$/.test(cursor)) return refuseCursor();
    const rows = await this.groups.page(limit + 1, Number(cursor ?? 0));
    const endMs = performance.now() + rehearseWithinMs;
    const items: View.DeadLetterGroupView[] = [];
    for (const row of rows.slice(0, limit))
      items.push(viewOf(row, performance.now() < endMs ? await this.rehearse(row) : null));
    return accept({ items, nextCursor: rows.length > limit ? String(rows[limit - 1]!.seq) : null });
  }

  @Answers('replayDeadLetterGroup')
  replay({ actor, body: group }: RequestOf<'replayDeadLetterGroup'>): Promise<ResponseOf<'replayDeadLetterGroup'>> {
    return this.start(actor, 'replay', group, null);
  }

  @Answers('discardDeadLetterGroup')
  discard({
    actor,
    body: { reason, ...group },
  }: RequestOf<'discardDeadLetterGroup'>): Promise<ResponseOf<'discardDeadLetterGroup'>> {
    return this.start(actor, 'discard', group, reason);
  }

  @Answers('getDeadLetterRun')
  async get({ path: { id } }: RequestOf<'getDeadLetterRun'>): Promise<ResponseOf<'getDeadLetterRun'>> {
    const run = await this.runs.find(id);
    return run ? accept(run) : refuse('NOT_FOUND', 'letter-run-not-found');
  }

  @Answers('prolongDeadLetterGroup')
  prolong(request: RequestOf<'prolongDeadLetterGroup'>): Promise<ResponseOf<'prolongDeadLetterGroup'>> {
    const { accountId } = request.actor;
    return this.withGroup(request.body, async (tx, group) => {
      const { letters, closesAt } = await this.groups.prolong(tx, group, request.body.minutes);
      if (!closesAt)
        return refuse('INVALID_TRANSITION', 'letters-have-no-deadline', {
          state: 'waiting',
        });
      const value = { letters, closesAt: isoTime(closesAt.getTime()) };
      const after = { error: group.cause, ...value };
      await this.acts.note(tx, { accountId, action: 'prolong-dead-letters', subject: group.queue, after });
      return accept(value);
    });
  }

  /** Begins a replay or a discard. A replay also gives the orders of the group the usual time again. */
  private async start(
    { accountId }: Actor,
    action: WaitingRun['action'],
    named: Named,
    reason: string | null,
  ): Promise<Outcome<View.DeadLetterRunView>> {
    return this.withGroup(named, async (tx, group, letters) => {
      const { isNew, run } = await this.runs.add(tx, { ...group, action, accountId, reason, letters });
      if (run.action !== action)
        return refuse('INVALID_TRANSITION', because('letter-run-under-way', { action: run.action }), {
          state: run.action,
        });
      if (!isNew) return accept(run);
      if (action === 'replay') await this.groups.prolong(tx, group, parkedMaxMinutes);
      const after = { error: group.cause, letters };
      await this.acts.note(tx, { accountId, action: `${action}-dead-letters`, subject: group.queue, reason, after });
      return accept(run);
    });
  }

  private async withGroup<T>(
    { queue, error }: Named,
    work: (tx: Transaction, group: DeadLetterGroup, letters: number) => Promise<Outcome<T>>,
  ): Promise<Outcome<T>> {
    const group = { queue, cause: causeOf(error) };
    return this.database.transaction(async (tx) => {
      const letters = await this.groups.count(tx, group);
      return letters > 0 ? work(tx, group, letters) : refuse('NOT_FOUND', 'letter-group-not-found');
    });
  }

  private async rehearse(group: GroupRow): Promise<string | null> {
    const [first] = await this.groups.next(group, 1);
    return first ? this.replays.rehearse(replayable(first)) : null;
  }
}

const viewOf = (
  { queue, cause, letters, orders, since, closesAt, runId }: GroupRow,
  replay: string | null,
): View.DeadLetterGroupView => ({
  queue,
  error: cause,
  letters,
  orders,
  since: isoTime(since.getTime()),
  closesAt: closesAt && isoTime(closesAt.getTime()),
  replay,
  runId,
});
