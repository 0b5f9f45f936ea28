/** A webhook as it is stored. `refund` is set if it is about a refund at a fake provider. */
export interface StoredWebhook {
  id: string;
  type: string;
  paymentId: string;
  orderId: string;
  amount: { amount: number; currency: string };
  occurredAt: string;
  refund?: { id: string; amount: number; total: number };
}

export interface Delivery {
  headers: Record<string, string>;
  body: string;
}
