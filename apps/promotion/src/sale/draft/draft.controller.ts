import { Controller } from '@nestjs/common';
import {
  accept,
  because,
  hasRight,
  merchantOf,
  refuse,
  refuseField,
  type Answer,
  type Ask,
  type Refusal,
} from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { applied } from '../change/changed-fields.js';
import { pictureWarnings } from '../pictures.js';
import { unpayable } from '../preflight/payable-prices.js';
import { PreflightFacts } from '../preflight/preflight.facts.js';
import type { Sale } from '../sale.js';
import { keyedRequest } from '../keyed-request.js';
import { SaleStore } from '../sale.store.js';
import { saleView } from '../sale.view.js';
import { DraftCodes } from './draft-codes.js';
import { editSale, ifSeen, judgeEditor, notFound } from './edit-sale.js';
import { LostData } from './lost-data.js';
import { createdView, newDraft } from './new-draft.js';
import { readSaleInput } from './sale-input.js';

/** Lets merchants create, change and delete sales that were never approved. */
@Controller()
export class DraftController {
  constructor(
    private readonly sales: SaleStore,
    private readonly codes: DraftCodes,
    private readonly lostData: LostData,
    private readonly facts: PreflightFacts,
  ) {}

  /** Creates a draft for the merchant who sends the request. Refuses with `INVALID_REQUEST` and `errors`, `FORBIDDEN`, or `IDEMPOTENCY_KEY_REUSED`. */
  @Answers('create-sale')
  async create({ actor, input, key }: Ask<'create-sale'>): Promise<Answer<'create-sale'>> {
    if (!hasRight(actor, 'sell')) return notAMerchant();
    const content = readSaleInput(input, merchantOf(actor));
    if (!content.ok) return content;
    const request = keyedRequest(key, [actor.accountId, 'create-sale'], input);
    const stored = await this.sales.insert(newDraft(content.value, actor), request);
    return stored.ok ? accept(createdView(stored.value)) : stored;
  }

  /**
   * Replaces top-level fields of a draft or a rejected sale. `editSale` lists the refusals. The warnings name data that the change deletes,
   * such as imported codes.
   */
  @Answers('update-sale')
  async update(ask: Ask<'update-sale'>): Promise<Answer<'update-sale'>> {
    const { actor, saleId, patch, seenVersion, nowMs } = ask;
    const preview = await this.previewUpdate(ask);
    if (!preview.ok) return preview;
    const change = { accountId: actor.accountId, action: 'update' };
    const outcome = await this.sales.change(saleId, change, (sale) =>
      ifSeen(editSale(sale, patch, actor, nowMs), sale, seenVersion, nowMs),
    );
    return outcome.ok ? accept({ ...saleView(outcome.value, nowMs), warnings: preview.value.warnings ?? [] }) : outcome;
  }

  /** Returns what `update` would return, but changes nothing. */
  @Answers('preview-sale-update')
  async previewUpdate(ask: Ask<'preview-sale-update'>): Promise<Answer<'preview-sale-update'>> {
    const { actor, saleId, patch, seenVersion, nowMs } = ask;
    if (!hasRight(actor, 'sell')) return notAMerchant();
    const sale = await this.sales.find(saleId);
    if (!sale) return notFound();
    const changes = ifSeen(editSale(sale, patch, actor, nowMs), sale, seenVersion, nowMs);
    if (!changes.ok) return changes;
    const fault =
      (await this.sales.judge(sale, changes.value)) ?? (await this.priceFault(sale, changes.value.proposal));
    if (fault) return fault;
    const changed = { ...sale, ...changes.value };
    const warnings = [...(await this.lostData.warnings(sale, changed)), ...pictureWarnings(changed)];
    return accept({ ...saleView(changed, nowMs), warnings });
  }

  /** Refuses prices that no payment provider takes. Before the arming, the checklist finds them. */
  private async priceFault(sale: Sale, proposal: Sale['proposal']): Promise<Refusal | null> {
    if (!sale.isCopied || !proposal?.changes.some(({ field }) => field === 'items.price')) return null;
    const wanted = { ...sale, ...applied(sale, proposal.changes) };
    const { stock } = await this.facts.ofSale(wanted);
    const message = unpayable(wanted, stock?.amounts ?? null);
    return message ? refuseField('/items', because('prices-unpayable', { problem: message })) : null;
  }

  /**
   * Deletes a draft or a rejected sale with its imported codes. Refuses with `FORBIDDEN`, `NOT_FOUND`, `UNAVAILABLE`, or
   * `INVALID_TRANSITION` and `state`.
   */
  @Answers('delete-sale')
  async delete({ actor, saleId, nowMs }: Ask<'delete-sale'>): Promise<Answer<'delete-sale'>> {
    if (!hasRight(actor, 'sell')) return notAMerchant();
    const sale = await this.sales.find(saleId);
    if (!sale) return notFound();
    const editable = judgeEditor(sale, actor, nowMs);
    if (!editable.ok) return editable;
    const removed = await this.codes.remove(sale, actor);
    return removed.ok
      ? this.sales.delete(saleId, actor.accountId, (current) => judgeEditor(current, actor, nowMs))
      : removed;
  }
}

export const notAMerchant = () => refuse('FORBIDDEN', 'sales-need-merchant');
