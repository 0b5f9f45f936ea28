// Imported by a variable name, so that the compiler does not include the app in this project.
const load = (file: string): Promise<any> => import(file);
const { FakeStripe, stripeKey, stripeWebhookSecret } = await load(
  '../../../libs/payment-providers/src/support/fake-stripe.ts',
);

export { FakeStripe };

/** The settings with which the order service uses the fake at this address. */
export const stripeSettings = (url: string): Record<string, string> => ({
  STRIPE_SECRET_KEY: stripeKey,
  STRIPE_WEBHOOK_SECRET: stripeWebhookSecret,
  STRIPE_RETURN_URL: 'https://shop.example/',
  STRIPE_API_URL: url,
});
