import type { FastifyRequest } from 'fastify';
import type { GatewayConfig } from '../config.js';

type Hosts = Pick<GatewayConfig, 'PUBLIC_URL' | 'CONSOLE_HOST' | 'MERCHANT_HOST'>;

/**
 * The address with TLS of a request that reached the proxy without it. An Ingress has no standard rule for this redirect.
 * @returns null if the request needs none. Other hosts get none, so that a client cannot choose the target
 */
export function httpsAddressOf({ headers, raw }: FastifyRequest, hosts: Hosts): string | null {
  if (headers['x-forwarded-proto'] !== 'http' || !raw.url?.startsWith('/')) return null;
  const name = URL.parse(`http://${headers.host}`)?.hostname;
  const shop = URL.parse(hosts.PUBLIC_URL ?? '');
  if (name === undefined) return null;
  if (name === shop?.hostname) return `https://${shop.host}${raw.url}`;
  return name === hosts.CONSOLE_HOST || name === hosts.MERCHANT_HOST ? `https://${name}${raw.url}` : null;
}
