import { findingsOf, type Finding, type View } from '@floodgate/contracts';
import { claimedAddress } from './read-probe.js';

const { ok, warning, failed } = findingsOf('client-address');
const forwardAdvice = "Let the proxy put the client's address into X-Forwarded-For.";

/**
 * Limits count by address. They fail if all buyers have the proxy's address, or if a bot can choose its own.
 * @param hasProxy true if it is certain that a proxy is in between
 */
export function examineClientAddress(
  { address, isPublic, peer, forwardedFor }: View.Schema<'Probe'>,
  { localAddress, hasProxy, isOnServer }: { localAddress: string; hasProxy: boolean; isOnServer: boolean },
): Finding {
  const isForwarded = forwardedFor.some((hop) => hop !== claimedAddress);
  if (!isForwarded && hasProxy)
    return failed(
      "The proxy does not tell the gateway the client's address, so limits by address fail.",
      forwardAdvice,
    );
  if (address === claimedAddress)
    return warning(
      'The gateway trusts this machine as a proxy, so it believed an invented address.',
      'Run the doctor outside of TRUSTED_PROXIES. If you did, bots can choose their addresses: list only your proxies there.',
    );
  if (isForwarded && address === peer && forwardedFor.at(-1) !== peer)
    return failed(
      `The gateway does not trust its proxy, so all buyers share the address ${peer}.`,
      `Add ${peer}, or its network, to TRUSTED_PROXIES.`,
    );
  if (address === localAddress) return ok(`The gateway sees this machine's address, ${address}.`);
  if (isPublic)
    return ok(`The gateway sees you at ${address}. If that is a CDN's address, add its networks to TRUSTED_PROXIES.`);
  if (isOnServer)
    return ok(
      `The proxy passes on this server's own address, ${address}. Only a run from outside shows which address a buyer gets.`,
    );
  return warning(
    `The gateway sees you at ${address}, which is a private address.`,
    "Run the doctor from the internet. If you did, a load balancer hides all buyers' addresses: let it pass them on, and add it to TRUSTED_PROXIES.",
  );
}
