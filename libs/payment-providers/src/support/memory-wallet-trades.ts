import type { PaymentOrder, Span } from '../payment-provider.js';
import { returnedBy, type WalletPayment, type WalletTrade, type WalletTrades } from '../wallet/wallet-trades.js';

type Row = WalletPayment & { savedAtMs: number };

/**
 * Stands in for the order service's table, so that an adapter can be tested on its own. It holds one provider's payments, and
 * assumes that their money moves when they are saved.
 */
export class MemoryWalletTrades implements WalletTrades {
  private readonly rows = new Map<string, Row>();

  save(order: PaymentOrder, trade: WalletTrade = {}): void {
    if (!this.rows.has(order.paymentId))
      this.rows.set(order.paymentId, { order, trade, isRefunded: false, savedAtMs: Date.now() });
  }

  async find(paymentId: string): Promise<WalletPayment | null> {
    return structuredClone(this.rows.get(paymentId)) ?? null;
  }

  findAll(paymentIds: readonly string[]): Promise<(WalletPayment | null)[]> {
    return Promise.all(paymentIds.map((paymentId) => this.find(paymentId)));
  }

  async begin(paymentId: string, way: string, number: number, before: WalletTrade): Promise<boolean> {
    const trade = this.rows.get(paymentId)?.trade;
    if (!trade || trade.isClosed || trade.way !== before.way || trade.number !== before.number) return false;
    Object.assign(trade, { way, number });
    return true;
  }

  async close(paymentId: string): Promise<WalletTrade | null> {
    const trade = this.rows.get(paymentId)?.trade;
    return trade ? { ...Object.assign(trade, { isClosed: true }) } : null;
  }

  async noteRefund(paymentId: string, id: string, amount: number): Promise<number | null> {
    const trade = this.rows.get(paymentId)?.trade;
    if (!trade) return null;
    const refunds = (trade.refunds ??= []);
    if (!refunds.some((one) => one.id === id)) refunds.push({ id, amount });
    return returnedBy(refunds.slice(0, refunds.findIndex((one) => one.id === id) + 1));
  }

  async noteReturned(paymentId: string, returned: number): Promise<void> {
    const trade = this.rows.get(paymentId)?.trade;
    if (trade && returned > (trade.returned ?? 0)) trade.returned = returned;
  }

  async choose(paymentId: string, tradeNo: string): Promise<string> {
    return (this.rows.get(paymentId)!.trade.tradeNo ??= tradeNo);
  }

  async addSecondCharge(paymentId: string, secondId: string, tradeNo: string): Promise<void> {
    const { order, trade } = this.rows.get(paymentId)!;
    this.save({ ...order, paymentId: secondId }, { way: trade.way!, isClosed: true, tradeNo });
  }

  async ofOrders(_provider: string, orderPrefix: string): Promise<string[]> {
    return this.withTrade(orderPrefix).map(({ order }) => order.paymentId);
  }

  async changed(_provider: string, { fromMs, untilMs }: Span): Promise<string[]> {
    const rows = this.withTrade().filter(({ savedAtMs }) => savedAtMs >= fromMs && savedAtMs < untilMs);
    return rows.map(({ order }) => order.paymentId);
  }

  async firstMovedMs(): Promise<number | null> {
    return this.withTrade()[0]?.savedAtMs ?? null;
  }

  async spanOf(_provider: string, orderPrefix: string): Promise<Span | null> {
    const rows = this.withTrade(orderPrefix);
    return rows.length === 0 ? null : { fromMs: rows[0]!.savedAtMs, untilMs: rows.at(-1)!.order.expiresAtMs };
  }

  private withTrade(orderPrefix = ''): Row[] {
    return [...this.rows.values()].filter(
      ({ order, trade }) => trade.way !== undefined && order.orderId.startsWith(orderPrefix),
    );
  }
}
