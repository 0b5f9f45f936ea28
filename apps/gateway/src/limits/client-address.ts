import { createHmac } from 'node:crypto';
import { isIP, isIPv6 } from 'node:net';
import { saleKey, type SaleDocument } from '@floodgate/contracts';
import type { Incoming } from '../http/incoming.js';
import { trustedProxies, type Trusts } from '../http/trusted-proxies.js';

/**
 * The client's address: the peer, or the right-most untrusted hop of `X-Forwarded-For` if the peer is a trusted proxy.
 * The client can invent hops further left. If a hop is not an address, the result is the proxy that reported it. Not
 * the package proxy-addr: it takes 2.2 µs instead of 0.2, and returns hops that are not addresses.
 */
export function clientAddress(peer: string, forwardedFor: string | undefined, trusts: Trusts): string {
  let address = plainAddress(peer);
  // From the right, one hop at a time: splitting a header of 16 KB would be expensive.
  for (let end = forwardedFor?.length ?? 0; end > 0 && trusts(address);) {
    const comma = forwardedFor?.lastIndexOf(',', end - 1) ?? -1;
    const hop = plainAddress(forwardedFor?.slice(comma + 1, end).trim() ?? '');
    if (isIP(hop) === 0) break;
    address = hop;
    end = comma;
  }
  return address;
}

/**
 * Hash of the address for the limits of a sale, 32 hex characters. The sale's secret is the key, so that Redis does not
 * reveal addresses.
 */
export function addressHash(address: string, secretHex: string): string {
  return createHmac('sha256', saleKey(secretHex))
    .update(`address\n${countedAddress(address)}`)
    .digest('hex')
    .slice(0, 32);
}

/**
 * Groups a sale's entrants by IPv4 /24 or IPv6 /48, which is the most that one home gets. Loopback is a local proxy, not a buyer's network.
 */
export function networkHash(address: string, secretHex: string): string | undefined {
  if (address === '' || address === '::1' || address.startsWith('127.')) return undefined;
  const prefix = address.includes(':') ? network64(address).split(':', 3) : address.split('.', 3);
  return createHmac('sha256', saleKey(secretHex)).update(`network\n${prefix.join()}`).digest('hex').slice(0, 12);
}

/**
 * The address by which limits count requests. For IPv6 the /64 network, because one subscriber usually has all its
 * addresses.
 */
export const countedAddress = (address: string): string => (isIPv6(address) ? network64(address) : address);

/** Removes the IPv6 prefix of an IPv4 address (`::ffff:`) and the zone of an IPv6 address. */
export function plainAddress(address: string): string {
  if (!address.includes(':')) return address;
  const bare = address.split('%', 1)[0] ?? '';
  const mapped = /^::ffff:(\d+\.\d+\.\d+\.\d+)$/i.exec(bare)?.[1];
  return mapped ?? bare;
}

/** The first four groups in full, so that each network has only one form. */
function network64(address: string): string {
  const [left = '', right] = address.toLowerCase().split('::');
  const groupsOf = (part: string) => (part === '' ? [] : part.split(':'));
  const head = groupsOf(left);
  const tail = right === undefined ? [] : groupsOf(right);
  const gap = right === undefined ? 0 : Math.max(0, 8 - head.length - tail.length);
  return [...head, ...Array<string>(gap).fill('0'), ...tail]
    .slice(0, 4)
    .map((group) => group.padStart(4, '0'))
    .join(':');
}

export class ClientAddresses {
  private readonly trusts: Trusts;

  constructor(proxies: readonly string[]) {
    this.trusts = trustedProxies(proxies);
  }

  /** What a queue or raffle entry records about where it came from. */
  originOf(request: Incoming, { limits, ridSecret }: SaleDocument): { ipHash: string; network: string | undefined } {
    const address = this.of(request);
    return {
      ipHash: limits.perIp === null ? '' : addressHash(address, ridSecret),
      network: networkHash(address, ridSecret),
    };
  }

  /** For the gateway's rate limits; see {@link countedAddress}. */
  countedOf(request: Incoming): string {
    return countedAddress(this.of(request));
  }

  /** The whole address. WeChat Pay demands it from buyers on phones; nothing here stores it. */
  of(request: Incoming): string {
    const forwardedFor = request.headers['x-forwarded-for'];
    return clientAddress(
      request.socket.remoteAddress ?? '',
      Array.isArray(forwardedFor) ? forwardedFor.join(',') : forwardedFor,
      this.trusts,
    );
  }
}
