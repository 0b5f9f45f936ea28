import { apps, envOf, ofKind, nameOf, workloads, type Manifest } from './manifests.js';
import { mayReach } from './network.js';
import type { Policy } from './policies.js';

/** The gateway closes connections that were idle for so long. */
const gatewayIdleSeconds = 65;
const units: Record<string, number> = { Mi: 2 ** 20, Gi: 2 ** 30 };
const bytes = (quantity: string): number => Number(quantity.slice(0, -2)) * (units[quantity.slice(-2)] ?? NaN);
const seconds = (duration: string | undefined): number => Number(/^(\d+)s$/.exec(duration ?? '')?.[1] ?? NaN);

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
        return [...known, ...named].some((port) => isOpen(port) !== known.includes(port));
      })
      .map(({ name }) => `${name}: OUTBOUND_PORTS differs from its network policies`),
  'every node can be drained': (manifests) => [
    ...ofKind(manifests, 'PodDisruptionBudget')
      .filter(({ spec }) => !(spec.maxUnavailable >= 1))
      .map((one) => `${nameOf(one)}: allows no disruption`),
    ...ofKind(manifests, 'Cluster')
      .filter(({ spec }) => spec.instances === 1 && spec.enablePDB !== false)
      .map((one) => `${nameOf(one)}: its only server cannot leave`),
  ],
  // A client refuses a certificate without the name that it connects to: the one that the operator writes into its Secret.
  'the certificates of Postgres and RabbitMQ have the names of the servers': (manifests) => {
    const lacks = (secretName: string | undefined, name: string): boolean =>
      secretName !== undefined &&
      !ofKind(manifests, 'Certificate').some(
        ({ spec }) => spec.secretName === secretName && spec.dnsNames.includes(name),
      );
    return [
      ...ofKind(manifests, 'Cluster').filter(({ metadata, spec }) =>
        lacks(spec.certificates?.serverTLSSecret, `${metadata.name}-rw.${metadata.namespace}`),
      ),
      ...ofKind(manifests, 'RabbitmqCluster').filter(({ metadata, spec }) =>
        lacks(spec.tls?.secretName, `${metadata.name}.${metadata.namespace}.svc`),
      ),
    ].map(nameOf);
  },
  'every server stops quickly': (manifests) =>
    ofKind(manifests, 'Cluster')
      .filter(({ spec }) => !(spec.smartShutdownTimeout <= 10))
      .map((one) => `${nameOf(one)}: waits for clients that never leave`),
  'the volume of a broker is much larger than the free space that it demands': (manifests) =>
    ofKind(manifests, 'RabbitmqCluster')
      .filter(({ spec }) => {
        const share = Number(/^disk_free_limit.relative = (.+)$/m.exec(spec.rabbitmq.additionalConfig)?.[1]);
        return !(bytes(spec.persistence.storage) >= 4 * share * bytes(spec.resources.limits.memory));
      })
      .map((one) => `${nameOf(one)}: would soon refuse messages`),
  // Redis with TLS logs an error for each connection without a handshake.
  'no probe only opens a connection': (manifests) =>
    workloads(manifests).flatMap(({ name, container }) =>
      ['startupProbe', 'readinessProbe', 'livenessProbe']
        .filter((probe) => container[probe]?.tcpSocket)
        .map((probe) => `${name}: ${probe}`),
    ),
  'the edge ends no request, and leaves idle connections before the gateway closes them': (manifests) => {
    const patient = ofKind(manifests, 'BackendTrafficPolicy').filter(
      ({ spec }) =>
        spec.timeout?.http?.requestTimeout === '0s' &&
        seconds(spec.timeout.http.connectionIdleTimeout) < gatewayIdleSeconds,
    );
    const covers = (route: Manifest): boolean =>
      route.spec.rules.every(({ timeouts }: Manifest) => timeouts?.request === '0s') ||
      patient.some(({ spec }) => spec.targetRefs.some(({ name }: Manifest) => name === route.metadata.name));
    return ofKind(manifests, 'HTTPRoute')
      .filter((route) => !covers(route))
      .map(nameOf);
  },
};
