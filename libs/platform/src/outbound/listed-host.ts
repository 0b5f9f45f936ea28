import { isIP } from 'node:net';
import { isLoopbackAddress, isPublicOrPrivateAddress } from './public-address.js';

/** The name or IP address in a URL, without the brackets of IPv6. */
export const hostOf = ({ hostname }: URL): string => hostname.replace(/^\[|\]$/g, '');

/** Whoever controls a name can point it anywhere, so it leads to this machine only if the operator has listed this machine. */
export function mayListedHostHave(host: string, address: string): boolean {
  if (isLoopbackAddress(address)) return host === 'localhost' || isLoopbackAddress(host);
  return isPublicOrPrivateAddress(address);
}

/** Why an operator can't list this origin, or null. The addresses of a name are checked at each call. */
export function listedHostProblem(origin: URL): string | null {
  const host = hostOf(origin);
  return isIP(host) > 0 && !mayListedHostHave(host, host) ? `${host} is a link-local or reserved address` : null;
}
