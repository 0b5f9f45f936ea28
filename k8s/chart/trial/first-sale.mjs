// Publishes a sample sale from inside a trial's gateway pod, and prints its link.
import { randomUUID } from 'node:crypto';

const gateway = 'http://localhost:8080';
const merchantId = 'my-shop';
const opensInMs = 15_000;

try {
  const { token } = await call('POST', '/dev/login', { accountId: merchantId, roles: ['merchant', 'operator'] });
  await call('PUT', `/admin/self-publishers/${merchantId}`, undefined, token);
  const opensAtMs = Date.now() + opensInMs;
  const sale = {
    title: 'Mug hour',
    merchantId,
    mode: 'race',
    opensAt: new Date(opensAtMs).toISOString(),
    closesAt: new Date(opensAtMs + 3_600_000).toISOString(),
    paymentWindowSeconds: 600,
    limits: { perAccount: 2 },
    challenge: 'none',
    items: [
      {
        skuId: `mug-${opensAtMs}`,
        title: 'Blue mug',
        kind: 'goods',
        price: { amount: 1250, currency: 'EUR' },
        quota: 10,
      },
    ],
  };
  const { id } = await call('POST', '/admin/sales', sale, token);
  await call('POST', `/admin/sales/${id}/publish`, undefined, token);
  console.log(`The sale opens in ${opensInMs / 1_000} seconds, and runs for an hour: ${gateway}/sale/${id}`);
} catch (error) {
  console.error(`The sale was not published. ${String(error)}`);
  process.exitCode = 1;
}

/**
 * @param {string} method
 * @param {string} path
 * @param {object} [body]
 * @param {string} [token]
 * @returns {Promise<{ id?: string, token?: string }>}
 */
async function call(method, path, body, token) {
  const headers = new Headers({ 'idempotency-key': randomUUID() });
  if (token) headers.set('authorization', `Bearer ${token}`);
  if (body) headers.set('content-type', 'application/json');
  const response = await fetch(`${gateway}/v1${path}`, { method, headers, body: body ? JSON.stringify(body) : null });
  const text = await response.text();
  if (!response.ok) throw new Error(`${method} ${path} returned ${response.status}: ${text}`);
  return text ? JSON.parse(text) : {};
}
