import { FakeStripe, stripeKey, stripeWebhookSecret, type SignedEvent } from '../support/fake-stripe.js';
import { MemoryStripeSessions } from '../support/memory-stripe-sessions.js';
import { describeProviderContract, type ContractFake } from '../support/provider-contract.js';
import { neededEvents } from './stripe-events.js';
import { StripeProvider } from './stripe-provider.js';

const publicUrl = 'https://shop.example';

describeProviderContract('stripe', async () => {
  const stripe = new FakeStripe();
  stripe.addEndpoint(`${publicUrl}/v1/payments/callbacks/stripe`, neededEvents);
  const settings = {
    apiUrl: await stripe.start(),
    secretKey: stripeKey,
    webhookSecret: stripeWebhookSecret,
    returnUrl: publicUrl,
    publicUrl,
    limits: { perSecond: 10_000, perEndpoint: 10_000 },
  };
  return { provider: new StripeProvider(settings, new MemoryStripeSessions()), fake: controlsOf(stripe) };
});

function controlsOf(stripe: FakeStripe): ContractFake {
  const events: SignedEvent[] = [];
  stripe.onEvent = (event) => void events.push(event);
  return {
    currency: 'GBP',
    pay(checkoutUrl) {
      const session = [...stripe.sessions.values()].find((one) => one['url'] === checkoutUrl);
      if (!session) return;
      stripe.pay(session);
      events.push(stripe.event('checkout.session.completed', session));
    },
    recordsOf: async ({ paymentId }) =>
      [...stripe.sessions.values()]
        .filter((session) => session['client_reference_id'] === paymentId)
        .map((session) => (session['payment_status'] === 'paid' ? stripe.chargeOf(session) : null))
        .map((charge) => ({ captured: charge?.['amount_captured'] ?? 0, refunded: charge?.['amount_refunded'] ?? 0 })),
    webhooks: () => events,
    setFault(fault) {
      stripe.trouble = ({ none: 'none', down: 'break', 'lost-responses': 'lose' } as const)[fault];
    },
    stop: () => stripe.stop(),
  };
}
