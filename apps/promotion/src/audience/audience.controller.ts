import { createHmac } from 'node:crypto';
import { Controller } from '@nestjs/common';
import { InjectRepository } from '@nestjs/typeorm';
import {
  accept,
  memberHash,
  authorOf,
  codeText,
  entryCodeText,
  refuse,
  saleKey,
  type Actor,
  type Answer,
  type Ask,
  type Outcome,
} from '@floodgate/contracts';
import { Answers, Database, type Transaction } from '@floodgate/platform';
import { AuditLogStore } from '../audit-log/audit-log.store.js';
import type { Sale } from '../sale/sale.js';
import { SaleEntity } from '../sale/sale.entity.js';
import { findSales, lockSale, publicState, type SaleRepository } from '../sale/sale.rows.js';
import { isRunningFor, judgeEditor, notFound } from '../sale/draft/edit-sale.js';
import { SaleStore } from '../sale/sale.store.js';
import { maySee } from '../sale/sale.transitions.js';
import { AudienceMembers } from './audience.members.js';

const guestsPerPage = 10_000;

interface Added {
  added: number;
  duplicates: number;
}

/**
 * Requests about the audience of a restricted sale, that is, the accounts that may buy: merchants add accounts and codes, buyers join with
 * a code and become guests, and gateways read the accounts.
 */
@Controller()
export class AudienceController {
  constructor(
    private readonly database: Database,
    @InjectRepository(SaleEntity) private readonly rows: SaleRepository,
    private readonly auditLog: AuditLogStore,
    private readonly members: AudienceMembers,
    private readonly sales: SaleStore,
  ) {}

  /**
   * Adds accounts from an uploaded list. Refuses with `NOT_FOUND`, or with `INVALID_TRANSITION` and `state` if the sale waits for an approver,
   * is over, or is approved for everybody. A rejected sale becomes a draft again.
   */
  @Answers('add-audience')
  addAccounts({ actor, saleId, accounts }: Ask<'add-audience'>): Promise<Answer<'add-audience'>> {
    return this.change(actor, saleId, 'import-audience', async (tx, sale) => {
      const added = await this.members.grow(tx, sale, accounts);
      return { added, duplicates: accounts.length - added, byCode: sale.audience?.byCode ?? false };
    });
  }

  @Answers('add-audience-codes')
  addCodes({ actor, saleId, codes }: Ask<'add-audience-codes'>): Promise<Answer<'add-audience-codes'>> {
    return this.change(actor, saleId, 'add-audience-codes', async (tx, sale) => {
      const rows = await tx.query(
        `INSERT INTO audience_code (sale_id, code, plain, uses) SELECT $1, * FROM unnest($2::text[], $3::text[], $4::int[]) ON CONFLICT DO NOTHING RETURNING 1`,
        [
          saleId,
          codes.map(({ code }) => codeHash(sale, code)),
          codes.map(({ code }) => codeHash(sale, entryCodeText(code))),
          codes.map(({ uses }) => uses),
        ],
      );
      return { added: rows.length, duplicates: codes.length - rows.length, byCode: true };
    });
  }

  /**
   * Admits the holder of a code. An account that is already admitted does not use up the code. Refuses with `NOT_ELIGIBLE` if the code is
   * wrong or used up.
   */
  @Answers('join-audience')
  async join({ saleId, accountId, code }: Ask<'join-audience'>): Promise<Answer<'join-audience'>> {
    return this.database.transaction(async (tx) => {
      const [sale] = await findSales(tx.with(this.rows), { where: { id: saleId, state: publicState } });
      if (!sale) return refuse('SALE_NOT_FOUND', 'sale-not-found');
      const hash = memberHash(sale, accountId);
      // Admits one guest of a sale at a time, so that guests are numbered in the order of the commits. Gateways ask for the guests after
      // the last number that they know.
      await tx.query("SELECT pg_advisory_xact_lock(hashtextextended('guests of ' || $1, 0))", [saleId]);
      const known = await tx.query(
        'SELECT 1 FROM audience_guest WHERE sale_id = $1 AND hash = $2 UNION ALL SELECT 1 FROM audience_member WHERE sale_id = $1 AND hash = $2',
        [saleId, hash],
      );
      if (known.length > 0) return accept({ saleId });
      const used = await tx.query(
        `UPDATE audience_code SET used = used + 1 WHERE sale_id = $1 AND code = (SELECT code FROM audience_code
           WHERE sale_id = $1 AND (plain = $2 OR (plain IS NULL AND code = ANY($3))) AND used < uses ORDER BY code LIMIT 1) RETURNING 1`,
        [saleId, codeHash(sale, entryCodeText(code)), likelyForms(code).map((form) => codeHash(sale, form))],
      );
      if (used.length === 0) return refuse('NOT_ELIGIBLE', 'invitation-invalid');
      await tx.query('INSERT INTO audience_guest (sale_id, hash) VALUES ($1, $2)', [saleId, hash]);
      return accept({ saleId });
    });
  }

  /** Refuses with `NOT_FOUND` if the actor may not see the sale. */
  @Answers('count-audience')
  async count({ actor, saleId }: Ask<'count-audience'>): Promise<Answer<'count-audience'>> {
    const sale = await this.sales.find(saleId);
    if (!sale || !maySee(sale, actor)) return notFound();
    const { accounts, codes } = await this.members.count(saleId);
    const { guests, joined } = await this.members.countGuests(saleId);
    return accept({ accounts: accounts + guests, codes, joined });
  }

  @Answers('list-audience')
  list({ saleId, after }: Ask<'list-audience'>): Promise<Answer<'list-audience'>> {
    return this.members.page(saleId, after);
  }

  /** The guests with a higher number than `after`, in the order in which they joined. */
  @Answers('list-guests')
  async guests({ saleId, after }: Ask<'list-guests'>): Promise<Answer<'list-guests'>> {
    const rows = await this.database.query<{ hash: number; seq: number }>(
      'SELECT hash, seq FROM audience_guest WHERE sale_id = $1 AND seq > $2 ORDER BY seq LIMIT $3',
      [saleId, after, guestsPerPage],
    );
    return {
      hashes: rows.map(({ hash }) => hash),
      last: rows.at(-1)?.seq ?? after,
      more: rows.length === guestsPerPage,
    };
  }

  /** Gateways have loaded the audience of an approved sale. They ask for later guests only if its document says so. */
  private async openToGuests(actor: Actor, saleId: string, action: string): Promise<Outcome<unknown>> {
    const sale = await this.sales.find(saleId);
    if (!sale?.audience || sale.audience.byCode || !canGrow(sale, actor)) return accept(null);
    const change = { accountId: actor.accountId, action };
    return this.sales.change(saleId, change, ({ audience }) =>
      accept({ audience: audience && { ...audience, byCode: true } }),
    );
  }

  private async change(
    actor: Actor,
    saleId: string,
    action: string,
    work: (tx: Transaction, sale: Sale) => Promise<Added & { byCode: boolean }>,
  ): Promise<Outcome<Added>> {
    const opened = await this.openToGuests(actor, saleId, action);
    if (!opened.ok) return opened;
    return this.database.transaction(async (tx) => {
      const sale = await lockSale(tx.with(this.rows), saleId);
      if (!sale) return notFound();
      const isApproved = canGrow(sale, actor);
      const editable = judgeEditor(sale, actor, Date.now());
      if (!isApproved && !editable.ok) return editable;
      const { byCode, ...result } = await work(tx, sale);
      const audience = { accounts: sale.audience?.accounts ?? [], byCode };
      if (!isApproved)
        await tx.with(this.rows).update(saleId, {
          ...{ audience, editedBy: authorOf(actor), state: 'DRAFT', submittedBy: null },
          ...{ version: sale.version + 1, updatedAtMs: () => 'clock_timestamp()' },
        });
      await this.auditLog.add(tx, { accountId: actor.accountId, action, subject: saleId, after: { ...result } });
      return accept(result);
    });
  }
}

/** Whether the audience of a sale can grow after the approval. */
const canGrow = (sale: Sale, actor: Actor): boolean => sale.audience !== null && isRunningFor(sale, actor, Date.now());

/**
 * For codes that were stored without their plain form: the texts that may have been stored for this input, unchanged or in capital or small
 * letters.
 */
function likelyForms(typed: string): string[] {
  const text = codeText(typed.normalize('NFKC')).replace(/[\p{Pd}\u2212]/gu, '-');
  return [typed, text, text.toUpperCase(), text.toLowerCase()];
}

const codeHash = ({ ridSecret }: Sale, code: string): string =>
  createHmac('sha256', saleKey(ridSecret)).update(`audience code\n${code}`).digest('hex');
