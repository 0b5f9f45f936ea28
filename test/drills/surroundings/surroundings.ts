import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { MailServer } from '../../../apps/notification/src/support/mail-server.js';
import type { AppEnv } from '../../../tools/local-platform/src/supervisor/test-platform.js';
import { Api } from '../../support/api.js';
import type { TestInfra } from '../../support/infra.js';
import { OtlpReceiver } from '../../support/monitoring/otlp-receiver.js';
import { startPlatform, type Platform } from '../../support/platform.js';
import { makeCertificate, TlsFront } from '../../support/servers/tls-front.js';
import { FakeStripe, stripeSettings } from '../../support/payments/fake-stripe.js';

/** A platform with all optional external systems: servers with TLS, a trace collector, a mail server, and Stripe. */
export class Surroundings {
  readonly stripe = new FakeStripe();
  platform!: Platform;
  api!: Api;
  /** The address of Postgres with TLS. */
  databaseUrl!: string;
  /** Settings that tests may change. A process reads them at its next start. */
  readonly settings = { order: {} as Record<string, string>, 'sandbox-payment': {} as Record<string, string> };
  private readonly folder = mkdtempSync(path.join(tmpdir(), 'floodgate-surroundings-'));
  private readonly fronts: TlsFront[] = [];

  private constructor(
    readonly collector: OtlpReceiver,
    readonly mail: MailServer,
  ) {}

  static async start(): Promise<Surroundings> {
    const world = new Surroundings(await OtlpReceiver.start(), await MailServer.start());
    const stripeUrl: string = await world.stripe.start();
    world.platform = await startPlatform({
      serviceEnv: (urls) => world.environment(urls, stripeUrl),
    });
    world.api = new Api(world.platform.run);
    return world;
  }

  /** The file that lists the OpenTelemetry modules of a service. Only the gateway and promotion write one. */
  loadedBy(service: string): string {
    return path.join(this.folder, service);
  }

  async stop(): Promise<void> {
    await this.platform?.stop();
    for (const front of this.fronts) front.stop();
    await Promise.all([this.collector.stop(), this.mail.stop(), this.stripe.stop()]);
    rmSync(this.folder, { recursive: true });
  }

  private async environment(urls: TestInfra, stripeUrl: string): Promise<AppEnv> {
    const certificate = makeCertificate(this.folder);
    const withTls = (url: string): Promise<string> => {
      const front = new TlsFront(new URL(url), certificate);
      this.fronts.push(front);
      return front.start();
    };
    this.databaseUrl = await withTls(urls.databaseUrl);
    const broker = { NODE_EXTRA_CA_CERTS: certificate.file, AMQP_URL: await withTls(urls.amqpUrl) };
    const postgres = { ...broker, DATABASE_URL: this.databaseUrl, PGSSLMODE: 'verify-full' };
    const traced = {
      OTEL_TRACES_EXPORTER: 'otlp',
      OTEL_EXPORTER_OTLP_ENDPOINT: this.collector.url,
      OTEL_TRACES_SAMPLER_ARG: '1',
    };
    return {
      gateway: { ...broker, ...traced, ...this.watched('gateway'), JWT_MAIL_CLAIM: 'email' },
      seckill: { ...broker, ...traced, REDIS_URL: await withTls(urls.redisUrl) },
      promotion: { ...postgres, ...this.watched('promotion') },
      order: Object.assign(this.settings.order, postgres, traced, stripeSettings(stripeUrl)),
      'sandbox-payment': this.settings['sandbox-payment'],
      notification: {
        ...postgres,
        ...traced,
        SMTP_URL: this.mail.url,
        MAIL_FROM: 'sales@shop.example',
        BUYER_MAIL: '{mail}',
      },
    };
  }

  private watched(service: string): Record<string, string> {
    return {
      NODE_OPTIONS: `--import=${path.resolve(import.meta.dirname, '../../support/monitoring/loaded-modules.mjs')}`,
      LOADED_MODULES: this.loadedBy(service),
    };
  }
}
