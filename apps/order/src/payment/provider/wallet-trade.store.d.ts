import { type Span, type WalletPayment, type WalletTrade, type WalletTrades } from '@floodgate/payment-providers';
import { Database } from '@floodgate/platform';
/** Keeps the trades in the column `wallet` of the payments. */
export declare class WalletTradeStore implements WalletTrades {
  private readonly database;
  constructor(database: Database);
  find(paymentId: string): Promise<WalletPayment | null>;
  findAll(paymentIds: readonly string[]): Promise<(WalletPayment | null)[]>;
  begin(paymentId: string, way: string, number: number, before: WalletTrade): Promise<boolean>;
  close(paymentId: string): Promise<WalletTrade | null>;
  noteRefund(paymentId: string, id: string, amount: number): Promise<number | null>;
  noteReturned(paymentId: string, returned: number): Promise<void>;
  choose(paymentId: string, tradeNo: string): Promise<string>;
  addSecondCharge(paymentId: string, secondId: string, tradeNo: string): Promise<void>;
  ofOrders(provider: string, orderPrefix: string): Promise<string[]>;
  changed(provider: string, { fromMs, untilMs }: Span): Promise<string[]>;
  firstMovedMs(provider: string): Promise<number | null>;
  spanOf(provider: string, saleId: string): Promise<Span | null>;
  private ids;
}
//# sourceMappingURL=wallet-trade.store.d.ts.map
