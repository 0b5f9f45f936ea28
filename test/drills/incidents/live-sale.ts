import { TcpProxy } from '@floodgate/platform/testing';
import { ThreadedProxy } from '../../../tools/chaos/src/threaded-proxy.js';
import { Mailbox } from '../../../tools/local-platform/src/mailbox/mailbox.js';
import { Api, expectStatus } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import { Sandbox } from '../../support/payments/sandbox.js';
import { secretsOf, startPlatform, type OwnPlatform } from '../../support/platform.js';

export const operator = 'olga@shop.example';
export const saleTitle = 'Sneaker drop';
const buyerEveryMs = 1_000;

/** A platform with email login, and a queue sale in which a new buyer joins, wins and pays every second. */
export class LiveSale {
  platform!: OwnPlatform;
  api!: Api;
  /** The services reach Postgres through it, because the supervisor would restart a stopped server at once. */
  postgres!: ThreadedProxy;
  mailbox!: Mailbox;
  /** Leads to the mailbox, unless an incident points it elsewhere. */
  smtp!: TcpProxy;
  provider!: Sandbox;
  sale!: Awaited<ReturnType<Api['armedSale']>>;
  paid = 0;
  /** What to clean up once the current incident is over. */
  readonly afterwards: (() => Promise<void>)[] = [];
  private buyers = 0;
  private arrivals: NodeJS.Timeout | undefined;
  private readonly purchases = new Set<Promise<unknown>>();

  async start(): Promise<void> {
    this.mailbox = await Mailbox.start();
    this.smtp = new TcpProxy(new URL(this.mailbox.smtpUrl));
    this.platform = await startPlatform({
      privateServers: ['rabbitmq', 'postgres'],
      mailbox: true,
      serviceEnv: async ({ databaseUrl }) => {
        this.postgres = new ThreadedProxy(databaseUrl);
        const database = { DATABASE_URL: await this.postgres.start() };
        const gateway = { STAFF_OPERATORS: operator };
        const notification = { ...database, SMTP_URL: await this.smtp.start() };
        return { gateway, promotion: database, order: database, fulfilment: database, notification };
      },
    });
    this.api = new Api(this.platform.run);
    this.provider = new Sandbox(this.platform.run.sandboxPayment.url, secretsOf(this.platform).sandboxApiKey);
    const closesAt = new Date(Date.now() + 3_600_000).toISOString();
    this.sale = await this.api.armedSale([{ quota: 5_000 }], { title: saleTitle, closesAt });
    this.arrivals = setInterval(() => {
      // Buyers who run into an incident give up.
      const purchase = this.purchase().catch(() => undefined);
      this.purchases.add(purchase);
      void purchase.then(() => this.purchases.delete(purchase));
    }, buyerEveryMs);
  }

  async stop(): Promise<void> {
    clearInterval(this.arrivals);
    await Promise.all(this.purchases);
    await this.platform?.stop();
    await Promise.all([this.postgres?.stop(), this.smtp?.stop(), this.mailbox?.stop()]);
  }

  service(name: string): { pid: number; internalUrl: string } {
    return this.platform.run.services.find((service) => service.name === name)!;
  }

  private async purchase(): Promise<void> {
    const buyer = this.api.buyer(`buyer-${++this.buyers}@shop.example`);
    const { token } = buyer;
    const path = `/v1/sales/${this.sale.id}/queue-entry`;
    await this.api.call('PUT', path, { token, body: { items: [{ itemId: this.sale.items[0]!.id, quantity: 1 }] } });
    const orderId = await eventually(
      async () => {
        const { state, reservationId } = expectStatus(200, await this.api.call('GET', path, { token }));
        if (state !== 'ORDERED') throw new Error(`the entry is ${state}`);
        return reservationId as string;
      },
      { timeoutMs: 5_000 },
    );
    await buyer.pay(orderId);
    this.paid++;
  }
}
