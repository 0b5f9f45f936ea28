import { BlockList, isIP } from 'node:net';
import { ofKind, selects, type Manifest, type Selector } from './manifests.js';

/** One end of a connection: pods of this namespace, pods of another one, or an address outside. */
export type End =
  | { labels: Record<string, string> }
  | { namespace: string; labels?: Record<string, string> }
  | { address: string };
type Ours = { labels: Record<string, string> };

/**
 * Whether the policies allow a connection: egress of the sender and ingress of the receiver. Policies apply only to pods of this
 * namespace.
 */
export function mayReach(manifests: Manifest[], from: End, to: End, port: number, protocol = 'TCP'): boolean {
  const policies = ofKind(manifests, 'NetworkPolicy');
  return (
    (!isOurs(from) || passes(policies, 'Egress', from.labels, to, port, protocol)) &&
    (!isOurs(to) || passes(policies, 'Ingress', to.labels, from, port, protocol))
  );
}

/** Whether pods with these labels accept the connection, whatever the sender's own policy allows. */
export const admits = (manifests: Manifest[], to: Record<string, string>, from: End, port: number): boolean =>
  passes(ofKind(manifests, 'NetworkPolicy'), 'Ingress', to, from, port, 'TCP');

function passes(
  policies: Manifest[],
  direction: 'Ingress' | 'Egress',
  subject: Record<string, string>,
  peer: End,
  port: number,
  protocol: string,
): boolean {
  const mine = policies.filter(
    ({ spec }) => spec.policyTypes.includes(direction) && selects(spec.podSelector, subject),
  );
  if (mine.length === 0) return true; // Without a policy, everything is allowed.
  return mine.some(({ spec }) =>
    ((direction === 'Ingress' ? spec.ingress : spec.egress) ?? []).some((rule: Manifest) => {
      const ends: Manifest[] | undefined = direction === 'Ingress' ? rule.from : rule.to;
      const ports: Manifest[] | undefined = rule.ports;
      return (
        (!ports || ports.some((one) => one.port === port && one.protocol === protocol)) &&
        (!ends || ends.some((end) => isEnd(end, peer)))
      );
    }),
  );
}

function isEnd(rule: Manifest, peer: End): boolean {
  if (rule.ipBlock)
    return (
      'address' in peer &&
      inBlock(rule.ipBlock.cidr, peer.address) &&
      !(rule.ipBlock.except ?? []).some((cidr: string) => inBlock(cidr, peer.address))
    );
  if ('address' in peer) return false;
  if ('namespace' in peer) {
    return (
      rule.namespaceSelector !== undefined &&
      selects(rule.namespaceSelector as Selector, { 'kubernetes.io/metadata.name': peer.namespace }) &&
      selects((rule.podSelector ?? {}) as Selector, peer.labels ?? {})
    );
  }
  const ownNamespace = { 'kubernetes.io/metadata.name': 'floodgate' };
  return selects(rule.namespaceSelector ?? {}, ownNamespace) && selects(rule.podSelector ?? {}, peer.labels);
}

const isOurs = (end: End): end is Ours => 'labels' in end && !('namespace' in end);

function inBlock(cidr: string, address: string): boolean {
  const [base = '', bits] = cidr.split('/');
  if (isIP(base) !== isIP(address)) return false;
  const family = isIP(base) === 6 ? 'ipv6' : 'ipv4';
  const block = new BlockList();
  block.addSubnet(base, Number(bits), family);
  return block.check(address, family);
}
