import { Controller } from '@nestjs/common';
import {
  accept,
  merchantOf,
  refuse,
  refuseField,
  type Cause,
  type Outcome,
  type SaleItemView,
} from '@floodgate/contracts';
import { PlatformClock } from '../../sale-cache/platform-clock.js';
import { Operation, type OperationResult, type Call } from '../../openapi/operation.decorator.js';
import { streamedBody } from '../../http/streamed-body.js';
import { Services } from '../../services.js';
import { Uploads } from '../uploads/uploads.js';
import { CodeImport } from './code-import.js';

/**
 * Imports voucher codes, and shows their state. Asks promotion who owns the sale, because the order service does not
 * know drafts.
 */
@Controller()
export class CodeImportController {
  constructor(
    private readonly services: Services,
    private readonly clock: PlatformClock,
    private readonly uploads: Uploads,
  ) {}

  @Operation('importCodes', { raw: true })
  async importCodes(call: Call<'importCodes'>): Promise<OperationResult> {
    const body = streamedBody(call.request);
    if (!body) return refuse('UNSUPPORTED_MEDIA_TYPE', 'upload-type-unsupported');
    const item = await this.voucherItem(call);
    if (!item.ok) return item;
    const { actor, path, query } = call;
    const target = { actor, merchantId: merchantOf(actor), saleId: path.id, itemId: item.value.id };
    const codes = new CodeImport(this.services, target, query);
    const imported = await this.uploads.run(codes, body);
    return imported.ok && codes.places.length > 0
      ? { ok: true, value: { ...imported.value, places: codes.places } }
      : imported;
  }

  @Operation('getCodePool')
  async getCodePool(call: Call<'getCodePool'>): Promise<OperationResult> {
    const item = await this.voucherItem(call);
    if (!item.ok) return item;
    const pool = await this.services.request('get-code-pool', { saleId: call.path.id, itemId: item.value.id });
    return 'ok' in pool ? pool : { ok: true, value: pool };
  }

  @Operation('setCodePolicy')
  async setCodePolicy(call: Call<'setCodePolicy'>): Promise<OperationResult> {
    const item = await this.voucherItem(call);
    if (!item.ok) return item;
    const pool = await this.services.request('set-code-policy', {
      actor: call.actor,
      saleId: call.path.id,
      itemId: item.value.id,
      onRefund: call.body.onRefund,
    });
    return 'ok' in pool ? pool : { ok: true, value: pool };
  }

  /**
   * Returns the item if it is a voucher of the caller's own sale and may still need codes. An ended sale may need them,
   * because open orders can still be paid.
   */
  private async voucherItem({
    actor,
    path,
  }: Call<'importCodes' | 'getCodePool' | 'setCodePolicy'>): Promise<Outcome<SaleItemView>> {
    const sale = await this.services.request('get-sale', { actor, saleId: path.id, nowMs: this.clock.nowOrLocalMs() });
    if (!sale.ok) return sale;
    // A merchant with a staff role may read this sale, but may not add codes to it.
    const item =
      sale.value.merchantId === merchantOf(actor) ? sale.value.items.find(({ id }) => id === path.itemId) : undefined;
    if (!item) return refuse('NOT_FOUND', 'item-not-found');
    if (item.kind !== 'voucher') return wrongItem('item-is-no-voucher');
    return sale.value.state === 'WITHDRAWN' ? wrongItem('item-sale-withdrawn') : accept(item);
  }
}

const wrongItem = (cause: Cause) => refuseField('/path/itemId', cause);
