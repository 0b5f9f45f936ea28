import { errorText, OutboundFailedError, OutboundRefusedError, type OutboundSession } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { WebhookClients } from './webhook-clients.js';
import { WebhookSecrets, type Sealed } from './webhook-secrets.js';

/** The response of a server. `status`: null if there was none. */
export interface Sent {
  isAccepted: boolean;
  status: number | null;
  /** The beginning of the response, the target of a redirect, or what went wrong. */
  answer: string;
  /** The time that the server asks for before the next attempt. */
  waitSeconds: number;
}

type Target = Sealed & { merchantId: string; url: string };

/** @param id the same for each attempt, so that the server can recognize a repetition */
export type Send = (id: string, message: object) => Promise<Sent>;

const responseMax = 200;

/** Sends signed messages to a merchant's server. Any status from 200 to 299 accepts one, whatever body follows. */
@Injectable()
export class WebhookSender {
  constructor(
    private readonly clients: WebhookClients,
    private readonly secrets: WebhookSecrets,
  ) {}

  /** The messages that `work` sends share their connections, which spares both sides a TLS handshake per message. */
  async connect<T>(webhook: Target, work: (send: Send) => Promise<T>): Promise<T> {
    const session = this.clients.of(webhook.merchantId).open(webhook.url);
    try {
      return await work((id, message) => this.send(session, webhook, id, message));
    } finally {
      session.close();
    }
  }

  private async send(session: OutboundSession, webhook: Sealed, id: string, message: object): Promise<Sent> {
    const body = JSON.stringify(message);
    const headers = { 'content-type': 'application/json', 'user-agent': 'Floodgate' };
    try {
      const { status, ...response } = await session.request({
        method: 'POST',
        headers: { ...headers, ...this.secrets.headers(webhook, id, body, Date.now()) },
        body,
        isStatusEnough: true,
      });
      const location = status >= 300 && status < 400 && response.headers['location'];
      return {
        isAccepted: status >= 200 && status < 300,
        status,
        answer: shortened(location ? `Location: ${String(location)}` : response.body.toString('utf8')),
        waitSeconds: Number(response.headers['retry-after']) || 0,
      };
    } catch (error) {
      if (!(error instanceof OutboundRefusedError || error instanceof OutboundFailedError)) throw error;
      return { isAccepted: false, status: null, answer: shortened(errorText(error)), waitSeconds: 0 };
    }
  }
}

/** Postgres stores no NUL, and other control characters could disturb the screen of a reader. */
const shortened = (text: string): string =>
  text
    .replaceAll(/\p{Cc}+/gu, ' ')
    .slice(0, responseMax)
    .toWellFormed();
