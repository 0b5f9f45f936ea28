import {
  accept,
  authorOf,
  because,
  isAuthor,
  isRehearsal,
  may,
  refuse,
  refuseField,
  type Actor,
  type Outcome,
  type Refusal,
  type Schema,
} from '@floodgate/contracts';
import { Database, InfrastructureError, Outbox, RequestClient, type Transaction } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { AdminActs } from '../common/admin-acts.js';
import { unlessDown } from '../common/unless-down.js';
import { ExclusionMarks } from '../queue/edits/exclusion-marks.js';
import { lockQueue, readQueue, type Queue } from '../queue/state/queue-row.js';
import { QueueSales, type QueueSale } from '../queue/state/queue-sales.js';
import { readmitEntries } from '../raffle/excluded-entries-sql.js';
import { lockRaffle, readRaffle, takesNoEntries, type Raffle } from '../raffle/raffle-row.js';
import { ExclusionStore, type ExclusionView } from './exclusion.store.js';
import { countEntries, countMatches, indexedKeysOf } from './matches-sql.js';
import { parseTarget } from './target.js';

/** Per sale, because every gateway keeps them in memory. */
const openMax = { domains: 200, accounts: 20_000 };

type Change = Schema<'ExclusionDecision'>['change'];
type Result = Promise<Outcome<ExclusionView>>;

/** For each change, the state in which it awaits approval, and its actions in the audit log. */
const changes = {
  exclude: {
    awaits: 'pending',
    free: 'exclude',
    alone: 'exclude-alone',
    proposed: 'propose-exclusion',
    approved: 'approve-exclusion',
    rejected: 'reject-exclusion',
  },
  undo: {
    awaits: 'undo-pending',
    free: 'undo-exclusion',
    alone: 'undo-exclusion-alone',
    proposed: 'propose-exclusion-undo',
    approved: 'approve-exclusion-undo',
    rejected: 'reject-exclusion-undo',
  },
} as const satisfies Record<Change, object>;

/** Work that shares an exclusion's approval. It is stored in the same transaction, and must wait until the exclusion is in force. */
export interface FollowUp {
  /** How many orders it refunds, for the approver. */
  refunds: number;
  store(tx: Transaction, exclusionId: string): Promise<void>;
}

/** A sale while nothing can be drawn or allocated in it. */
interface Locked {
  tx: Transaction;
  sale: QueueSale;
  queue: Queue | null;
  raffle: Raffle | null;
  afterDraw: boolean;
}

/** Excludes buyers from one sale. After its draw, both excluding and undoing could pick the winners, so they need a second person. */
@Injectable()
export class Exclusions {
  constructor(
    private readonly database: Database,
    private readonly store: ExclusionStore,
    private readonly sales: QueueSales,
    private readonly marks: ExclusionMarks,
    private readonly client: RequestClient,
    private readonly acts: AdminActs,
    private readonly outbox: Outbox,
  ) {}

  async preview(
    actor: Actor,
    saleId: string,
    input: Schema<'ExclusionTarget'>,
  ): Promise<Outcome<Schema<'ExclusionPreview'>>> {
    const sale = await this.findSale(actor, saleId, 'sell');
    if (!sale) return noSuchSale();
    const target = parseTarget(input);
    if (!target.ok) return target;
    const matches = await countMatches(this.database, saleId, target.value);
    const afterDraw = isAfterDraw(await readQueue(this.database, saleId), await readRaffle(this.database, saleId));
    const needsApproval = approvalOf(afterDraw, await this.decidesAlone(actor, sale)) === 'proposed';
    return accept({ domain: target.value.domain, ...matches, needsApproval });
  }

  /** Without a follow-up, repeating a target returns its existing exclusion. */
  async create(actor: Actor, saleId: string, input: Schema<'ExclusionRequest'>, followUp?: FollowUp): Result {
    const sale = await this.findSale(actor, saleId, 'sell');
    if (!sale) return noSuchSale();
    const parsed = parseTarget(input);
    if (!parsed.ok) return parsed;
    const target = parsed.value;
    const entries = await countEntries(this.database, sale, target);
    const isAlone = await this.decidesAlone(actor, sale);
    return this.withLocks(sale, async (locked) => {
      const { tx, afterDraw } = locked;
      const existing = !followUp && (await this.store.findOpen(tx, saleId, target));
      if (existing) return accept(existing);
      const { domains, accounts } = await this.store.countOpen(tx, saleId);
      if (target.domain ? domains >= openMax.domains : accounts + target.accountIds.length > openMax.accounts)
        return refuseField(target.domain ? '/domain' : '/accountIds', because('too-many-exclusions', openMax));
      const approval = approvalOf(afterDraw, isAlone);
      const id = await this.store.add(tx, {
        ...target,
        saleId,
        merchantId: sale.merchantId,
        reason: input.reason,
        entries,
        refunds: followUp?.refunds ?? 0,
        createdBy: authorOf(actor),
      });
      await followUp?.store(tx, id);
      if (approval !== 'proposed') await this.store.apply(tx, id, { afterDraw, entries, approvedBy: null });
      return this.finish(locked, actor, id, 'exclude', approval);
    });
  }

  async undo(actor: Actor, saleId: string, id: string, reason: string): Result {
    const sale = await this.findSale(actor, saleId, 'sell');
    if (!sale) return noSuchSale();
    const isAlone = await this.decidesAlone(actor, sale);
    return this.withLocks(sale, async (locked) => {
      const { tx, afterDraw } = locked;
      const exclusion = await this.store.find(tx, saleId, id);
      if (exclusion?.state === 'undo-pending' || exclusion?.state === 'undone') return accept(exclusion);
      if (exclusion?.state !== 'active') return refuseState(exclusion);
      const approval = approvalOf(afterDraw, isAlone);
      await this.store.proposeUndo(tx, id, authorOf(actor), reason);
      if (approval !== 'proposed') await this.store.undo(tx, id, afterDraw);
      return this.finish(locked, actor, id, 'undo', approval);
    });
  }

  async approve(actor: Actor, saleId: string, id: string, change: Change): Result {
    const sale = await this.findSale(actor, saleId, 'sell', 'approve');
    if (!sale) return noSuchSale();
    const isAlone = approvalOf(true, await this.decidesAlone(actor, sale)) === 'alone';
    if (!isAlone && !may(actor, 'approve', sale)) return refuse('FORBIDDEN', 'change-needs-approver');
    const seen = await this.store.find(this.database, saleId, id);
    const entries = seen?.state === 'pending' ? await countEntries(this.database, sale, seen) : 0;
    return this.withLocks(sale, async (locked) => {
      const { tx, afterDraw } = locked;
      const exclusion = await this.store.find(tx, saleId, id);
      if (!exclusion || exclusion.state !== changes[change].awaits) return refuseState(exclusion);
      if (!isAlone && isAuthor(actor, exclusion.undoBy ?? exclusion.createdBy))
        return refuse('FORBIDDEN', 'own-change');
      if (change === 'undo') await this.store.undo(tx, id, afterDraw);
      else await this.store.apply(tx, id, { afterDraw, entries, approvedBy: actor.accountId });
      return this.finish(locked, actor, id, change, isAlone ? 'alone' : 'approved');
    });
  }

  async reject(actor: Actor, saleId: string, id: string, change: Change): Result {
    const sale = await this.findSale(actor, saleId, 'sell', 'approve');
    if (!sale) return noSuchSale();
    return this.withLocks(sale, async (locked) => {
      const exclusion = await this.store.find(locked.tx, saleId, id);
      if (exclusion?.state !== changes[change].awaits) return refuseState(exclusion);
      await this.store.reject(locked.tx, id);
      return this.finish(locked, actor, id, change, 'rejected');
    });
  }

  /** Logs a stored step. If it has changed who is excluded, the entries and the gateways follow. */
  private async finish(
    { tx, sale, queue, raffle }: Locked,
    { accountId }: Actor,
    id: string,
    change: Change,
    step: Exclude<keyof typeof changes.undo, 'awaits'>,
  ): Result {
    const { saleId } = sale;
    const exclusion = (await this.store.find(tx, saleId, id))!;
    const { state, domain, accountIds, entries, refunds } = exclusion;
    if (step !== 'proposed' && step !== 'rejected') {
      if (queue) await this.marks.refresh(tx, sale, indexedKeysOf(sale, exclusion), change === 'undo');
      if (change === 'undo' && raffle && !raffle.isOver) await readmitEntries(tx, saleId);
      await this.outbox.add(tx, 'exclusions.changed', [{ saleId }]);
    }
    await this.acts.note(tx, {
      accountId,
      action: changes[change][step],
      subject: saleId,
      reason: change === 'undo' ? exclusion.undoReason : exclusion.reason,
      // The log can never be erased, so it only counts the accounts.
      after: { exclusionId: id, state, domain, accounts: accountIds.length, entries, refunds },
    });
    return accept(exclusion);
  }

  private withLocks(sale: QueueSale, work: (locked: Locked) => Result): Result {
    return this.database.transaction(async (tx) => {
      await this.store.lock(tx, sale.saleId);
      const queue = await lockQueue(tx, sale.saleId);
      const raffle = await lockRaffle(tx, sale.saleId);
      return work({ tx, sale, queue, raffle, afterDraw: isAfterDraw(queue, raffle) });
    });
  }

  private async findSale(actor: Actor, saleId: string, ...rights: ('sell' | 'approve')[]): Promise<QueueSale | null> {
    const sale = isRehearsal(saleId) ? null : await this.sales.find(saleId);
    return sale && rights.some((right) => may(actor, right, sale)) ? sale : null;
  }

  /** Null while promotion is down. Ask before taking any lock. */
  private async decidesAlone(actor: Actor, sale: QueueSale): Promise<boolean | null> {
    if (!may(actor, 'sell', sale)) return false;
    const response = await unlessDown(this.client.request('check-self-publishing', { actor }));
    return response?.ok ? response.value : null;
  }
}

/** From the moment the list closes, because the ranks can be computed before they are stored. An empty queue has no draw. */
function isAfterDraw(queue: Queue | null, raffle: Raffle | null): boolean {
  if (raffle) return takesNoEntries(raffle);
  return queue !== null && queue.joined > 0 && (queue.phase !== 'joining' || queue.nowMs >= queue.drawAtMs);
}

function approvalOf(afterDraw: boolean, isAlone: boolean | null): 'free' | 'alone' | 'proposed' {
  if (!afterDraw) return 'free';
  if (isAlone === null) throw new InfrastructureError('who needs approval is unknown while promotion is down');
  return isAlone ? 'alone' : 'proposed';
}

const noSuchSale = (): Refusal => refuse('NOT_FOUND', 'approved-sale-not-found');

const refuseState = (exclusion: ExclusionView | undefined): Refusal =>
  exclusion
    ? refuse('INVALID_TRANSITION', 'exclusion-changed', { state: exclusion.state })
    : refuse('NOT_FOUND', 'exclusion-not-found');
