import { Injectable } from '@nestjs/common';
import {
  accountOfVirtualBuyer,
  isRehearsal,
  rehearsalOfToken,
  virtualBuyerKey,
  type Actor,
} from '@floodgate/contracts';
import { PlatformClock } from '../sale-cache/platform-clock.js';
import { SaleCatalogue } from '../sale-cache/sale-catalogue.js';
import type { Incoming } from '../http/incoming.js';
import type { Operation } from '../openapi/openapi-document.js';
import { bearerToken } from './jwt.js';

/** The only operations that a virtual buyer may call. */
const forVirtualBuyers: ReadonlySet<string> = new Set([
  'createEntryToken',
  'createReservation',
  'putQueueEntry',
  'getQueueEntry',
  'leaveQueue',
]);

/** Recognises the virtual buyers of a rehearsal. */
@Injectable()
export class VirtualBuyers {
  /** The key of the last known rehearsal. There is only one rehearsal at a time. */
  private known = { secret: '', key: '' };

  constructor(
    private readonly sales: SaleCatalogue,
    private readonly clock: PlatformClock,
  ) {}

  /** The virtual buyer of a rehearsal, if the request is for that sale while it lasts. Null for all other requests. */
  of({ id }: Operation, { params, headers }: Incoming): Actor | null {
    const { saleId } = params as { saleId?: string };
    if (saleId === undefined || !isRehearsal(saleId) || !forVirtualBuyers.has(id)) return null;
    const token = bearerToken(headers.authorization);
    const sale = this.sales.get(saleId);
    if (token === null || rehearsalOfToken(token) !== saleId || !sale) return null;
    if (this.clock.nowOrLocalMs() >= sale.closesAtMs) return null;
    if (this.known.secret !== sale.ridSecret)
      this.known = { secret: sale.ridSecret, key: virtualBuyerKey(sale.ridSecret) };
    const accountId = accountOfVirtualBuyer(token, this.known.key);
    return accountId === null ? null : { accountId, roles: ['buyer'] };
  }
}
