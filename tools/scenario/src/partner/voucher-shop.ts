import { randomUUID } from 'node:crypto';
import { Readable } from 'node:stream';
import { Gateway } from '@floodgate/cli/gateway/gateway.client.js';
import type { View } from '@floodgate/contracts';
import { Pauses } from '../buyers/pauses.js';
import { PartnerClient } from './partner-client.js';

export interface VoucherSale {
  id: string;
  /** In the sequence of the stock. */
  skuIds: string[];
}

const pollMs = 500;
const patienceMs = 90_000;

/** A merchant of its own, who sells vouchers through partners. */
export class VoucherShop {
  readonly merchantId = `vouchers-${randomUUID().slice(0, 8)}`;

  constructor(
    private readonly origin: string,
    private readonly tokenOf: (role: string, accountId: string) => string,
  ) {}

  get merchant(): Gateway {
    return this.as('merchant', this.merchantId);
  }

  /** Resolves when the sale is armed. It is open for an hour. */
  async sale(stock: readonly { quota: number }[]): Promise<VoucherSale> {
    const skuIds = stock.map(() => `voucher-${randomUUID()}`);
    const price = { amount: 990, currency: 'CNY' };
    const { merchant } = this;
    const { id, items } = await merchant.call('createSale', {
      body: {
        title: 'Vouchers',
        merchantId: this.merchantId,
        mode: 'race',
        limits: {},
        challenge: 'none',
        opensAt: new Date(Date.now() - 1_000).toISOString(),
        closesAt: new Date(Date.now() + 3_600_000).toISOString(),
        paymentWindowSeconds: 900,
        items: stock.map(({ quota }, at) => ({ skuId: skuIds[at]!, title: 'Dinner', kind: 'voucher', price, quota })),
      },
    });
    for (const [at, { quota }] of stock.entries()) {
      const lines = Array.from({ length: quota }, (_, nth) => `V-${id}-${at}-${nth}`);
      const csv = Buffer.from(['code', ...lines].join('\n'));
      const file = { type: 'text/csv', size: csv.length, stream: Readable.from(csv) };
      await merchant.upload('importCodes', { path: { id, itemId: items[at]!.id } }, file);
    }
    await merchant.call('submitSale', { path: { id } });
    await this.as('approver').call('approveSale', { path: { id } });
    const { state } = await until(
      () => merchant.call('getAdminSale', { path: { id } }),
      (sale) => sale.state !== 'APPROVED',
    );
    if (state === 'APPROVED') throw new Error('the sale of vouchers was not armed');
    return { id, skuIds };
  }

  /** A new partner with our own dialect. The caller closes it. */
  async partner(skuIds: readonly string[], callbackUrl: string | null = null): Promise<PartnerClient> {
    const name = `partner-${randomUUID().slice(0, 8)}`;
    const { secret } = await this.merchant.call('savePartner', { path: { name }, body: { skuIds, callbackUrl } });
    return new PartnerClient(this.origin, name, secret!);
  }

  /** The audit of a sale, as soon as it is clean; otherwise the last one. */
  audit({ id }: VoucherSale): Promise<View.AuditView> {
    return until(
      () => this.as('auditor').call('auditSale', { path: { id } }),
      ({ verdict }) => verdict === 'clean',
    );
  }

  private as(role: string, accountId = `${role}-of-vouchers`): Gateway {
    const connection = { url: new URL(this.origin), token: this.tokenOf(role, accountId) };
    return new Gateway(connection, patienceMs, new AbortController().signal);
  }
}

const until = <T>(read: () => Promise<T>, isReached: (response: T) => boolean): Promise<T> =>
  new Pauses().poll(read, isReached, { everyMs: pollMs, withinMs: patienceMs });
