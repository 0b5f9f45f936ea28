import type { Recipient } from '@floodgate/contracts';
import { InfrastructureError, RequestClient, unlessSilent } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';

const timeoutMs = 2_000;
/** After a request without a response, mails do not ask for this long. Otherwise, each would wait for its time-out. */
const pauseMs = 10_000;

/** Asks fulfilment for the delivery address of a mail that is being sent. So only fulfilment stores, encrypts and erases addresses. */
@Injectable()
export class RecipientClient {
  private pausedUntilMs = 0;

  constructor(private readonly client: RequestClient) {}

  /** Null if the order has none, or if fulfilment does not answer: the platform also sells without that service. */
  async of(orderId: string): Promise<Recipient | null> {
    if (performance.now() < this.pausedUntilMs) return null;
    const response = await unlessSilent(this.client.request('get-recipient', { rid: orderId }, { timeoutMs }));
    if (!response) this.pausedUntilMs = performance.now() + pauseMs;
    return response?.recipient ?? null;
  }

  /** For an email that is useless without it. @throws InfrastructureError while fulfilment is down */
  async required(orderId: string): Promise<Recipient | null> {
    const response = await unlessSilent(this.client.request('get-recipient', { rid: orderId }, { timeoutMs }));
    if (!response) throw new InfrastructureError("the fulfilment service didn't return the order's recipient");
    return response.recipient;
  }
}
