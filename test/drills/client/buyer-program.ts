import { createClient, describePurchase, listSales, loadLanguage, openPurchase } from '@floodgate/client';

/** Runs in each runtime: orders the only item, and starts to pay. @returns the pay button's label in German */
export async function buy({ url, token, saleId }: Record<'url' | 'token' | 'saleId', string>): Promise<string | null> {
  const client = createClient({ url, token: () => token });
  const sales = await listSales(client, null, { limit: 1 });
  if (!sales.ok) throw new Error(sales.detail);
  let redirectUrl = '';
  const purchase = openPurchase(client, saleId, {
    payment: () => ({ provider: 'sandbox' }),
    onRedirect: (to) => (redirectUrl = to),
  });
  const offers = (...actions: unknown[]): Promise<void> =>
    new Promise((resolve, reject) => {
      const check = (): void => {
        const { state } = purchase;
        if (state.name === 'refused') reject(new Error(state.refusal.detail));
        if (actions.includes(state.action) && !state.isBusy) resolve();
      };
      purchase.subscribe(check);
      check();
    });
  try {
    await offers('reserve', 'request');
    await purchase.act();
    await offers('pay');
    await purchase.act();
    if (!redirectUrl) throw new Error(purchase.state.error?.detail);
    return describePurchase(purchase.state, await loadLanguage('de')).button;
  } finally {
    purchase.close();
  }
}
