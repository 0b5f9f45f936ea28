/** A payment in the records of the sandbox provider. */
export interface StatementPayment {
  paymentId: string;
  orderId: string;
  state: 'open' | 'captured' | 'declined' | 'closed' | 'expired' | 'refunded';
  amount: { amount: number; currency: string };
  refundId: string | null;
  /** The money that was returned, in minor units. */
  returned: number;
}

/** Calls the API of the sandbox provider with its API key. */
export class Sandbox {
  constructor(
    private readonly url: string,
    private readonly apiKey: string,
  ) {}

  /** Sets the provider's misbehaviour. Kinds that `settings` does not name are switched off. */
  async misbehave(settings: object): Promise<void> {
    await this.call('PUT', '/v1/misbehaviour', settings);
  }

  /**
   * Returns every payment of a sale, also those at the wallets. Throws if the connection breaks, which a misbehaviour
   * of the provider can cause.
   */
  async statement(saleId: string): Promise<StatementPayment[]> {
    const found: StatementPayment[] = [];
    for (let cursor: string | null = null; ;) {
      const page: { items: StatementPayment[]; nextCursor: string | null } = await this.call(
        'GET',
        `/v1/book?wallets=true&orderPrefix=${saleId}.${cursor === null ? '' : `&cursor=${cursor}`}`,
      );
      found.push(...page.items);
      cursor = page.nextCursor;
      if (cursor === null) return found;
    }
  }

  /** Refunds a part of a payment, as its merchant could do in a dashboard. False: nothing is left. */
  async refund(paymentId: string, refundId: string, amount: number): Promise<boolean> {
    return this.call('POST', `/v1/payments/${paymentId}/refund`, { refundId, amount }).then(
      () => true,
      (error: Error) => {
        if (/answered 409/.test(error.message)) return false;
        throw error;
      },
    );
  }

  /** Makes the fake Alipay or WeChat Pay refuse the refunds of a trade with this code, or ends that. */
  async refuseRefunds(tradeNo: string, code: string, isRefused: boolean): Promise<void> {
    await this.call('PUT', `/v1/refund-refusals/${tradeNo}`, { code, ...(isRefused ? {} : { times: 0 }) });
  }

  private async call(method: string, path: string, body?: object): Promise<any> {
    const response = await fetch(new URL(path, this.url), {
      method,
      headers: { authorization: `Bearer ${this.apiKey}`, ...(body ? { 'content-type': 'application/json' } : {}) },
      ...(body ? { body: JSON.stringify(body) } : {}),
    });
    if (response.status !== 200) throw new Error(`the sandbox answered ${response.status}: ${await response.text()}`);
    return response.json();
  }
}
