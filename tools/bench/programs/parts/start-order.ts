import { MessagingHarness } from '@floodgate/platform/testing';
import { AppModule } from '../../../../apps/order/src/app.module.js';
import { PaymentProviders } from '../../../../apps/order/src/payment/provider/payment-providers.js';
import { FakeProvider } from '../../../../libs/payment-providers/src/support/fake-provider.js';

/** What the instances of one order service have in common. */
export interface SharedSettings {
  readonly databaseUrl: string;
  readonly namespace: string;
  readonly secret: string;
}

/** Starts an instance of the whole order service in this process. Its payment provider is a fake in memory. */
export async function startOrder({ databaseUrl, namespace, secret }: SharedSettings): Promise<MessagingHarness> {
  const order = AppModule.with({
    DATABASE_URL: databaseUrl,
    CODE_KEYS: [{ id: 'bench', secret }],
    CODE_FINGERPRINT_KEY: secret,
  });
  const started = await MessagingHarness.start({ imports: [order], namespace }, (builder) =>
    builder.overrideProvider(PaymentProviders).useValue(new PaymentProviders([new FakeProvider()])),
  );
  return started.ready();
}
