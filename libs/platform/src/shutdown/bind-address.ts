import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';

/**
 * The address to listen on for a configured host. `::` means every IPv4 and IPv6 address, but a kernel without IPv6 refuses it. Node
 * picks the right wildcard if it gets no host, whereas Fastify would then listen on localhost, so this asks Node.
 */
export async function bindAddress(host: string): Promise<string> {
  if (host !== '::') return host;
  const probe = createServer().listen(0);
  await once(probe, 'listening');
  const { address } = probe.address() as AddressInfo;
  probe.close();
  return address;
}
