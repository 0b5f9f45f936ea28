import { describe, expect, it } from '@jest/globals';
import { loadConfig, OutboundRefusedError } from '@floodgate/platform';
import { configSchema } from '../config.js';
import { gatewayNames } from './internal-hosts.js';
import { WebhookClients } from './webhook-clients.js';

const configWith = (hosts: string) =>
  loadConfig(configSchema, {
    INTERNAL_PORT: '7001',
    AMQP_URL: 'amqp://app:a-password@10.0.0.2:7002',
    DATABASE_URL: 'postgres://app:a-password@10.0.0.3:7003/floodgate',
    RECIPIENT_KEYS: `k1:${'a1'.repeat(32)}`,
    WEBHOOK_INTERNAL_HOSTS: hosts,
  });

describe('WEBHOOK_INTERNAL_HOSTS', () => {
  it('opens a host only for the merchant that it is listed for', async () => {
    const config = configWith('ann@shop.example=http://10.1.2.3:8080/, bo=https://10.1.2.4:443');
    const clients = new WebhookClients({ ...config, NODE_ENV: 'production' });
    await clients.of('ann@shop.example').check('http://10.1.2.3:8080/events');
    await clients.of('bo').check('https://10.1.2.4/events');
    await expect(clients.of('bo').check('http://10.1.2.3:8080/events')).rejects.toThrow(OutboundRefusedError);
    await expect(clients.of('cy').check('https://10.1.2.4/events')).rejects.toThrow(OutboundRefusedError);
  });

  it.each(['10.1.2.3:7001', '10.0.0.2:7002', 'db.corp:7003', '10.1.2.3:6379', 'mq.corp:15672', 'gateway:8080'])(
    'refuses our own server at %s',
    (host) => expect(() => configWith(`ann=http://${host}`)).toThrow("one of Floodgate's own services"),
  );

  it("looks up the gateway's addresses only where services are called by their names", () => {
    expect(gatewayNames({ FALLBACK_URLS: { order: 'http://order:9464' } })).toEqual(['gateway']);
    expect(gatewayNames({ FALLBACK_URLS: { order: 'http://10.0.0.4:9464' } })).toEqual([]);
    expect(gatewayNames({})).toEqual([]);
  });

  it.each(['169.254.169.254', '0xA9FEA9FE', '[fe80::1]', '0.0.0.0:8080'])('refuses the address %s', (host) =>
    expect(() => configWith(`ann=http://${host}`)).toThrow('link-local or reserved'),
  );

  it.each(['http://orders.corp', 'ann=orders.corp:8080', 'ann=http://orders.corp/hook', 'ann=http://*.corp'])(
    'explains the format of %s',
    (entry) => expect(() => configWith(entry)).toThrow('must have entries such as'),
  );
});
