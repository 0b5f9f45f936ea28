import { BlockList, isIP, isIPv4, isIPv6 } from 'node:net';
import QuickLRU from 'quick-lru';

/** Whether the address is a trusted proxy. */
export type Trusts = (address: string) => boolean;

/** Number of remembered addresses, because proxies are checked for each request. quick-lru keeps up to twice as many. */
const responsesMax = 500;

/**
 * Reads the proxies whose `X-Forwarded-For` is trusted.
 * @param list addresses and CIDR blocks @throws Error with the first entry that is neither
 */
export function trustedProxies(list: readonly string[]): Trusts {
  const trusted = new BlockList();
  for (const entry of list) {
    const [address = '', bits] = entry.split('/');
    const family = isIPv6(address) ? 'ipv6' : 'ipv4';
    const prefixMax = family === 'ipv6' ? 128 : 32;
    const prefix = bits === undefined ? prefixMax : Number(bits);
    if (isIP(address) === 0 || !Number.isInteger(prefix) || prefix < 0 || prefix > prefixMax)
      throw new Error(`"${entry}" is neither an address nor a CIDR block`);
    trusted.addSubnet(address, prefix, family);
  }
  const responses = new QuickLRU<string, boolean>({ maxSize: responsesMax });
  return (address) =>
    responses.getOrInsertComputed(
      address,
      () => isIP(address) !== 0 && trusted.check(address, isIPv4(address) ? 'ipv4' : 'ipv6'),
    );
}
