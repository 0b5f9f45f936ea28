import { isIP } from 'node:net';
import { networkInterfaces } from 'node:os';

/** Which machines and pages can use the gateway and the sandbox payment pages. The other processes are always on loopback. */
export interface Reach {
  /** The address at which both listen; `0.0.0.0` and `::` mean all addresses of this machine. */
  readonly host: string;
  /** Further origins whose pages may call the gateway. */
  readonly origins: readonly string[];
}

export const onlyHere: Reach = { host: '127.0.0.1', origins: [] };

const everywhere = ['0.0.0.0', '::'];
const isLoopback = (address: string): boolean => /^127\./.test(address) || address === '::1';

/**
 * Reads `--host` and `--cors`.
 * @param own the addresses of this machine
 * @throws Error with one sentence, if the machine has no such address or the origin is none
 */
export function readReach(
  host: string = onlyHere.host,
  origins: readonly string[] = [],
  own: readonly string[] = ownAddresses(),
): Reach {
  if (isIP(host) === 0 || !(everywhere.includes(host) || isLoopback(host) || own.includes(host)))
    throw new Error(`--host ${host} is not an address of this machine; it has ${['0.0.0.0 (all)', ...own].join(', ')}`);
  for (const origin of origins)
    if (!URL.canParse(origin) || new URL(origin).origin !== origin || !/^https?:/.test(origin))
      throw new Error(
        `--cors ${origin} is not an origin: use scheme, host and port only, such as http://localhost:3000`,
      );
  return { host, origins };
}

/** The address of a server for programs on this machine. */
export const urlHere = ({ host }: Reach, port: number): string =>
  urlOf(everywhere.includes(host) ? onlyHere.host : host, port);

/** The address of a server for buyers, who may be on another machine. */
export const urlForBuyers = ({ host }: Reach, port: number, own: readonly string[] = ownAddresses()): string =>
  urlOf(everywhere.includes(host) ? (own[0] ?? onlyHere.host) : host, port);

/** One sentence about what others can do; null if only this machine can reach the platform. */
export function exposure(reach: Reach, gatewayPort: number): string | null {
  if (isLoopback(reach.host)) return null;
  return `everybody in your network can open ${urlForBuyers(reach, gatewayPort)}/ and log in there as anybody, staff included: use it only in a network that you trust`;
}

const urlOf = (host: string, port: number): string => `http://${host.includes(':') ? `[${host}]` : host}:${port}`;

/** IPv4 first, because people type them into phones. */
function ownAddresses(): string[] {
  const outside = Object.values(networkInterfaces())
    .flat()
    .filter((one) => one !== undefined && !one.internal && !one.address.startsWith('fe80:'));
  return outside.toSorted((a, b) => a!.family.localeCompare(b!.family)).map((one) => one!.address);
}
