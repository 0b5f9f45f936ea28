import { Controller } from '@nestjs/common';
import {
  accept,
  isRaffle,
  packItems,
  refuse,
  type Outcome,
  type Refusal,
  type SaleDocument,
} from '@floodgate/contracts';
import { SolutionCheck } from '../admission/challenge/solution-check.js';
import { EntryTokens } from '../admission/entry-token.js';
import { MailAddresses } from '../identity/mail-addresses.js';
import { ClientAddresses } from '../limits/client-address.js';
import { Operation, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { itemsOnce, refusalForCurrency } from '../reservation/reservation-request.js';
import { Receipts } from '../reservation/reserve-items.js';
import { Sales } from '../sale-cache/sales.js';
import { Services, isRefusal } from '../services.js';
import { QueueEntryChecks } from './queue-entry-checks.js';

/** The `wishes` routes: a way into the queue for sold-out items, in sales with `returns: list`. */
@Controller()
export class WishController {
  constructor(
    private readonly sales: Sales,
    private readonly checks: QueueEntryChecks,
    private readonly entryTokens: EntryTokens,
    private readonly solutions: SolutionCheck,
    private readonly addresses: ClientAddresses,
    private readonly services: Services,
    private readonly receipts: Receipts,
    private readonly mailAddresses: MailAddresses,
  ) {}

  @Operation('createWish', { rule: itemsOnce })
  async createWish({ path, body, actor: { accountId }, request }: Call<'createWish'>): Promise<OperationResult> {
    const document = await this.sales.catalogue.find(path.saleId);
    if (isRefusal(document)) return document;
    const { items, maxTotal } = body;
    const refusal =
      refusalForCurrency(document, maxTotal) ??
      refusalWithoutWaitlist(document) ??
      (await this.checks.refusal('wish', document, accountId, items)) ??
      this.sales.refusalForWaitlist(document, items);
    if (refusal) return refusal;
    const { saleId } = document;
    const verified = await this.isVerified(document, accountId, body.entryToken);
    const wish = await this.services.request('make-wish', {
      saleId,
      accountId,
      isVerified: verified.ok && verified.value,
      mailDomain: this.mailAddresses.tokenDomainOf(accountId),
      ...this.addresses.originOf(request, document),
      items,
      maxTotal: maxTotal?.amount,
    });
    if (wish.ok) this.mailAddresses.haveOrdered([accountId]);
    if (wish.ok || wish.code !== 'CHALLENGE_FAILED') return wish;
    // Released programs do not expect CHALLENGE_FAILED from this route.
    return verified.ok ? refuse('NOT_ELIGIBLE', 'waitlist-needs-entry-token') : verified;
  }

  /** A served waitlist entry comes with a receipt, like every other reservation. */
  @Operation('getWish')
  async getWish({ path, actor: { accountId } }: Call<'getWish'>): Promise<OperationResult> {
    const found = await this.services.request('get-wish', { saleId: path.saleId, accountId });
    if (!found.ok) return found;
    const { wish, order } = found.value;
    const rid = wish.reservationId;
    const receipt =
      rid && order ? this.receipts.write({ rid, accountId, items: packItems(wish.items), ...order }) : undefined;
    return { ok: true, value: { ...wish, ...(receipt ? { receipt } : {}) } };
  }

  /** Even an expired entry token proves a solved challenge. Released clients do not always send theirs, so seckill is asked next. */
  private async isVerified(document: SaleDocument, accountId: string, token = ''): Promise<Outcome<boolean>> {
    if (document.challenge === 'none') return accept(true);
    const claims = this.entryTokens.entryOf(token);
    if (claims?.saleId === document.saleId && claims.accountId === accountId) return accept(true);
    return this.solutions.hasSolved(document, accountId);
  }
}

function refusalWithoutWaitlist(document: SaleDocument): Refusal | null {
  if (isRaffle(document)) return refuse('NO_WISHES', 'raffle-has-no-waitlist');
  return document.returns === 'list' ? null : refuse('NO_WISHES', 'sale-has-no-waitlist');
}
