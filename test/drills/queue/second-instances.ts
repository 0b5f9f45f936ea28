import { AppProcess, freePort } from '@floodgate/platform/testing';
import { Api } from '../../support/api.js';
import { secretsOf, type Platform } from '../../support/platform.js';

/** A second gateway, order service and seckill service for a running platform. */
export class SecondInstances {
  private readonly processes: AppProcess[] = [];

  /** @returns the API of the second gateway */
  async start(platform: Platform): Promise<Api> {
    const { run, namespace } = platform;
    const secrets = secretsOf(platform);
    const port = await freePort();
    const common = { NODE_ENV: 'test', AMQP_URL: run.rabbitmq.url, NAMESPACE: namespace };
    const settings = {
      seckill: { REDIS_URL: run.redis.url },
      order: {
        DATABASE_URL: run.postgres.url,
        SANDBOX_URL: run.sandboxPayment.url,
        SANDBOX_API_KEY: secrets.sandboxApiKey,
        SANDBOX_WEBHOOK_SECRET: secrets.sandboxWebhook,
        CALLBACK_URL: `${run.gatewayUrl}/v1/payments/callbacks/sandbox`,
        CODE_KEYS: `k1:${secrets.code}`,
        CODE_FINGERPRINT_KEY: secrets.codeFingerprint,
      },
      gateway: {
        PORT: String(port),
        JWT_SECRET: run.jwtSecret,
        ENTRY_TOKEN_SECRET: secrets.entryToken,
        RECEIPT_SECRET: secrets.receipt,
        TRUSTED_PROXIES: '127.0.0.0/8',
      },
    };
    for (const [app, own] of Object.entries(settings))
      this.processes.push(await AppProcess.start(app, { ...common, ...own }));
    return new Api({ ...run, gatewayUrl: `http://127.0.0.1:${port}` });
  }

  async stop(): Promise<void> {
    await Promise.all(this.processes.map((one) => one.stop()));
  }
}
