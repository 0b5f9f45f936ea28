import { apps, envOf, ofKind, nameOf, workloads, type Manifest } from './manifests.js';
import { mayReach } from './network.js';
import type { Policy } from './policies.js';

/** Rules for updates, restarts and drained nodes. */
export const upkeepPolicies: Record<string, Policy> = {
  'an update changes nothing that cannot be changed or belongs to the pre-scaling': (manifests) => [
    ...ofKind(manifests, 'Job').map((one) => `${nameOf(one)}: a Job cannot be changed`),
    ...ofKind(manifests, 'HorizontalPodAutoscaler')
      .filter(({ spec }) => spec.behavior?.scaleDown?.selectPolicy !== undefined)
      .map((one) => `${nameOf(one)}: would scale down before a sale`),
  ],
  'no autoscaler leaves one instance, or removes instances because the broker is away': (manifests) => [
    ...ofKind(manifests, 'HorizontalPodAutoscaler', 'ScaledObject')
      .filter(({ spec }) => !((spec.minReplicas ?? spec.minReplicaCount) >= 2))
      .map((one) => `${nameOf(one)}: has no safe minimum`),
    ...ofKind(manifests, 'ScaledObject')
      .filter(({ spec }) => spec.fallback?.behavior !== 'currentReplicasIfHigher')
      .map((one) => `${nameOf(one)}: scales down without the broker`),
  ],
  'a service knows the ports on which it can call the addresses that people save': (manifests) =>
    apps(manifests)
      .filter(({ app }) => app === 'fulfilment' || app === 'notification')
      .filter(({ container, labels }) => {
        const known = envOf(container)['OUTBOUND_PORTS']?.split(',').map(Number) ?? [];
        const named = ofKind(manifests, 'NetworkPolicy').flatMap(({ spec }) =>
          (spec.egress ?? []).flatMap(({ ports = [] }: Manifest) => ports.map(({ port }: Manifest) => port as number)),
        );
        const isOpen = (port: number): boolean => mayReach(manifests, { labels }, { address: '203.0.113.7' }, port);
        // DNS may be anywhere, but takes no webhooks.
        const ofWebhooks = named.filter((port) => port !== 53 && port !== 5353);
        return [...known, ...ofWebhooks].some((port) => isOpen(port) !== known.includes(port));
      })
      .map(({ name }) => `${name}: OUTBOUND_PORTS differs from its network policies`),
  'every node can be drained': (manifests) =>
    ofKind(manifests, 'PodDisruptionBudget')
      .filter(({ spec }) => !(spec.maxUnavailable >= 1))
      .map((one) => `${nameOf(one)}: allows no disruption`),
  // Redis with TLS logs an error for each connection without a handshake.
  'no probe only opens a connection': (manifests) =>
    workloads(manifests).flatMap(({ name, container }) =>
      ['startupProbe', 'readinessProbe', 'livenessProbe']
        .filter((probe) => container[probe]?.tcpSocket)
        .map((probe) => `${name}: ${probe}`),
    ),
  'the edge ends no request': (manifests) =>
    ofKind(manifests, 'HTTPRoute')
      .filter(({ spec }) => spec.rules.some(({ timeouts }: Manifest) => timeouts?.request !== '0s'))
      .map(nameOf),
};
