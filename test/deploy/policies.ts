import { queues } from '@floodgate/contracts';
import { connections, fallbackUrlsOf } from './connections.js';
import { environmentErrors, isSecretFile, variableOf } from './environment.js';
import {
  appOf,
  apps,
  edgeOf,
  envOf,
  nameOf,
  ofKind,
  selects,
  servers,
  workloads,
  type Manifest,
  type Workload,
} from './manifests.js';
import { admits, mayReach } from './network.js';

/** A rule for all manifests of an installation. Returns a description of every violation. */
export type Policy = (manifests: Manifest[]) => string[];

/** The time limit of a service for its own shutdown. */
const drainSeconds = 10;
/** The only pod that uses the Kubernetes API. */
const apiUsers = ['CronJob/pre-scale'];

const isOurImage = ({ image }: Manifest): boolean => image.includes('/floodgate:');
const broken = (list: Workload[], holds: (one: Workload) => unknown, error: string): string[] =>
  list.filter((one) => !holds(one)).map(({ name }) => `${name}: ${error}`);

export const policies: Record<string, Policy> = {
  'every pod is restricted': (manifests) => [
    ...broken(
      workloads(manifests),
      ({ pod: { securityContext } }) =>
        securityContext?.runAsNonRoot === true &&
        securityContext.runAsUser > 0 &&
        securityContext.seccompProfile?.type === 'RuntimeDefault',
      'pod not restricted',
    ),
    ...broken(
      workloads(manifests),
      ({ pod }) =>
        [...pod.containers, ...(pod.initContainers ?? [])].every(
          ({ securityContext }: Manifest) =>
            securityContext?.allowPrivilegeEscalation === false &&
            securityContext.readOnlyRootFilesystem === true &&
            securityContext.capabilities?.drop?.includes('ALL'),
        ),
      'container not restricted',
    ),
    ...ofKind(manifests, 'RabbitmqCluster')
      .filter(({ spec }) => {
        const pod = spec.override?.statefulSet.spec.template.spec;
        const restricted = ({ securityContext: context }: Manifest): boolean =>
          context?.allowPrivilegeEscalation === false &&
          context.runAsNonRoot === true &&
          context.capabilities?.drop?.includes('ALL');
        return !(
          pod?.securityContext?.seccompProfile?.type === 'RuntimeDefault' &&
          ['setup-container', 'rabbitmq'].every((name) =>
            [...pod.initContainers, ...pod.containers].some((one: Manifest) => one.name === name && restricted(one)),
          )
        );
      })
      .map((one) => `${nameOf(one)}: not restricted`),
  ],
  'every container has resource requests and a memory limit': (manifests) =>
    broken(
      workloads(manifests),
      ({ container: { resources } }) =>
        resources?.requests?.cpu && resources.requests.memory && resources.limits?.memory,
      'no resources',
    ),
  'only pods that need it have an API token, and each of ours has its own account': (manifests) => [
    ...broken(
      workloads(manifests).filter(({ name }) => !apiUsers.includes(name)),
      ({ pod }) => pod.automountServiceAccountToken === false,
      'mounts a token',
    ),
    ...broken(
      workloads(manifests).filter(({ container }) => isOurImage(container)),
      ({ pod }) => ofKind(manifests, 'ServiceAccount').some(({ metadata }) => metadata.name === pod.serviceAccountName),
      'no account',
    ),
  ],
  'the probes of every app use its internal port': (manifests) =>
    apps(manifests).flatMap((one) => {
      const port = Number(envOf(one.container)['INTERNAL_PORT']);
      const internal = one.container.ports.find(({ name }: Manifest) => name === 'internal')?.containerPort;
      const paths = { startupProbe: '/livez', readinessProbe: '/readyz', livenessProbe: '/livez' };
      return [
        ...(internal === port && envOf(one.container)['INTERNAL_HOST'] === '::'
          ? []
          : [`${one.name}: the probes' port is not the one that it listens on`]),
        ...Object.entries(paths)
          .filter(
            ([probe, path]) =>
              one.container[probe]?.httpGet?.path !== path || one.container[probe].httpGet.port !== 'internal',
          )
          .map(([probe]) => `${one.name}: ${probe}`),
      ];
    }),
  'every server has three probes': (manifests) =>
    broken(
      servers(manifests),
      ({ container }) => container.startupProbe && container.readinessProbe && container.livenessProbe,
      'not probed',
    ),
  'every app gets time for an orderly shutdown, and its replacement starts first': (manifests) =>
    apps(manifests).flatMap((one) => {
      const { container, pod, manifest, labels } = one;
      const pause = container.lifecycle?.preStop?.sleep?.seconds ?? 0;
      return [
        ...(pause > 0 && pod.terminationGracePeriodSeconds > pause + drainSeconds
          ? []
          : [`${one.name}: not enough time to leave`]),
        ...(manifest.spec.strategy?.rollingUpdate?.maxUnavailable === 0
          ? []
          : [`${one.name}: an update takes instances away`]),
        ...(pod.topologySpreadConstraints?.some(({ labelSelector }: Manifest) => selects(labelSelector, labels))
          ? []
          : [`${one.name}: not spread`]),
      ];
    }),
  'every app and broker has a disruption budget, and every budget selects a server': (manifests) => {
    const budgets = ofKind(manifests, 'PodDisruptionBudget');
    const clusters = ofKind(manifests, 'RabbitmqCluster').map(({ metadata }) => ({
      'app.kubernetes.io/name': metadata.name,
    }));
    const pods = [...servers(manifests).map(({ labels }) => labels), ...clusters];
    return [
      ...broken(
        apps(manifests),
        ({ labels }) => budgets.filter(({ spec }) => selects(spec.selector, labels)).length === 1,
        'not exactly one budget',
      ),
      ...clusters
        .filter((labels) => !budgets.some(({ spec }) => selects(spec.selector, labels)))
        .map((labels) => `${JSON.stringify(labels)}: no budget`),
      ...budgets
        .filter(({ spec }) => !pods.some((labels) => selects(spec.selector, labels)))
        .map((one) => `${nameOf(one)}: selects no pod`),
      ...budgets
        .filter(({ spec }) => spec.unhealthyPodEvictionPolicy !== 'AlwaysAllow')
        .map((one) => `${nameOf(one)}: a pod that is not ready keeps a node`),
    ];
  },
  'every service selects one workload with an open port': (manifests) =>
    ofKind(manifests, 'Service').flatMap((service) => {
      const targets = servers(manifests).filter(({ labels }) =>
        selects({ matchLabels: service.spec.selector }, labels),
      );
      if (targets.length !== 1) return [`${nameOf(service)}: leads to ${targets.length} workloads`];
      return service.spec.ports
        .filter(
          ({ targetPort }: Manifest) => !targets[0]!.container.ports.some(({ name }: Manifest) => name === targetPort),
        )
        .map(({ name }: Manifest) => `${nameOf(service)}: ${name}`);
    }),
  'no connection in or out is allowed by default': (manifests) => {
    const stranger = { labels: { 'app.kubernetes.io/name': 'stranger' } };
    const elsewhere = { namespace: 'somewhere' };
    // The chart shares its namespace, so it must not cut off the pods of others.
    const closed =
      !mayReach(manifests, stranger, { address: '203.0.113.1' }, 443) &&
      !admits(manifests, stranger.labels, elsewhere, 9464);
    const targets = [
      ...workloads(manifests).map(({ labels }) => labels),
      ...ofKind(manifests, 'RabbitmqCluster').map(({ metadata }) => ({ 'app.kubernetes.io/name': metadata.name })),
      ...ofKind(manifests, 'Cluster').map(({ metadata }) => ({ 'cnpg.io/cluster': metadata.name })),
    ];
    const open = targets.filter((labels) =>
      [5432, 5671, 5672, 6379, 8080, 9464, 15672].some((port) =>
        [stranger, elsewhere].some((from) => admits(manifests, labels, from, port)),
      ),
    );
    return [
      ...(closed ? ['cuts off other pods'] : []),
      ...broken(
        apps(manifests),
        ({ labels }) => !mayReach(manifests, { labels }, { address: '203.0.113.1' }, 22),
        'can connect to any port',
      ),
      ...open.map((labels) => `${JSON.stringify(labels)}: open to strangers`),
    ];
  },
  'only the edge and the monitoring can connect from outside': (manifests) => {
    const edge = { namespace: edgeOf(manifests) };
    return apps(manifests).flatMap(({ name, app, labels }) => [
      ...(app === 'gateway' || !admits(manifests, labels, edge, 8080) ? [] : [`${name}: the edge can connect`]),
      ...(admits(manifests, labels, edge, 9464) ? [`${name}: the edge reads metrics`] : []),
    ]);
  },
  'network policies allow every connection that is needed': (manifests) =>
    connections(manifests)
      .filter(({ from, to, port, protocol }) => !mayReach(manifests, from, to, port, protocol))
      .map(({ what }) => `not so: ${what}`),
  'every service gets exactly the variables that it reads, with valid values': (manifests) =>
    workloads(manifests)
      .filter(({ container }) => appOf(container))
      .flatMap(({ name, container }) => {
        const service = appOf(container)!;
        const env = envOf(container);
        return environmentErrors(service, env).map((error) => `${name}: ${error}`);
      }),
  'every secret is a mounted file': (manifests) =>
    workloads(manifests).flatMap(({ name, container, pod }) =>
      (container.env ?? []).flatMap(({ name: key, value }: Manifest) => {
        if (!isSecretFile(key, value))
          return /_(?:SECRET|KEYS?|PASSWORD)$|^(?:AMQP|DATABASE|REDIS)_URL$/.test(key)
            ? [`${name}: ${key} is no file`]
            : [];
        return value === `/run/secrets/floodgate/${variableOf(key, value)}` &&
          hasSecretFile(pod, variableOf(key, value))
          ? []
          : [`${name}: ${key} is not set`];
      }),
    ),
  'every queue of a scaler exists': (manifests) =>
    ofKind(manifests, 'ScaledObject').flatMap((one) =>
      one.spec.triggers.flatMap(({ metadata }: Manifest) => {
        const app = apps(manifests).find((candidate) => candidate.app === one.spec.scaleTargetRef.name);
        const namespace = envOf(app?.container ?? {})['NAMESPACE'];
        const known = Object.keys(queues)
          .filter((queue) => queue.startsWith(`${app?.app}.`))
          .map((queue) => `${namespace}.${queue}`);
        return known.includes(metadata.queueName) ? [] : [`${nameOf(one)}: ${metadata.queueName}`];
      }),
    ),
  'every autoscaler has a target without a replica count': (manifests) =>
    ofKind(manifests, 'HorizontalPodAutoscaler', 'ScaledObject').flatMap((one) => {
      const target = apps(manifests).find(({ app }) => app === one.spec.scaleTargetRef.name);
      return !target
        ? [`${nameOf(one)}: no target`]
        : target.manifest.spec.replicas === undefined
          ? []
          : [`${nameOf(one)}: ${target.name} sets replicas itself`];
    }),
  'every address is that of an existing service': (manifests) =>
    workloads(manifests).flatMap(({ name, container }) =>
      [...Object.entries(envOf(container)), ...fallbackUrlsOf(envOf(container))]
        // Witnesses are on the internet; connections.ts checks the way to them.
        .filter(([key, value]) => !['PUBLIC_URL', 'WITNESS_URLS'].includes(key) && /^http:/.test(value))
        .flatMap(([key, value]) => {
          const { hostname, port } = new URL(value);
          const service = ofKind(manifests, 'Service').find(({ metadata }) => metadata.name === hostname);
          return service?.spec.ports.some((one: Manifest) => one.port === Number(port || 80))
            ? []
            : [`${name}: ${key} leads nowhere`];
        }),
    ),
  'every app runs in production mode': (manifests) =>
    broken(apps(manifests), ({ container }) => envOf(container)['NODE_ENV'] === 'production', 'not in production'),
};

const hasSecretFile = (pod: Manifest, file: string): boolean =>
  (pod.volumes ?? [])
    .flatMap(({ projected }: Manifest) => projected?.sources ?? [])
    .some(({ secret }: Manifest) => secret.items.some(({ path }: Manifest) => path === file));
