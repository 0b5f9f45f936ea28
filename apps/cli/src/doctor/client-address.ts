import { findingsOf, type Finding, type View } from '@floodgate/contracts';
import { claimedAddress } from './read-probe.js';

const { ok, warning, failed } = findingsOf('client-address');
const forwardAdvice = "Configure the proxy to send the client's address in X-Forwarded-For.";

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
    return failed("The proxy does not forward the client's address, so per-IP limits will not work.", forwardAdvice);
  if (address === claimedAddress)
    return warning(
      'The gateway trusts this machine as a proxy, so it accepted a spoofed address.',
      'Run the doctor from outside TRUSTED_PROXIES. If you already are, bots can spoof their addresses: list only your own proxies there.',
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
      `The proxy forwards this server's own address, ${address}. Run the doctor from another network to check buyers' addresses.`,
    );
  return warning(
    `The gateway sees you at ${address}, which is a private address.`,
    "Run the doctor from the internet. If you already are, a load balancer is hiding buyers' addresses: configure it to forward them, and add it to TRUSTED_PROXIES.",
  );
}
