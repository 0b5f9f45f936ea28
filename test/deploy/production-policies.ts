import { switchValues } from '@floodgate/contracts';
import { document } from '../../apps/gateway/src/openapi/openapi-document.js';
import { apps, envOf, named, ofKind, type Manifest, type Workload } from './manifests.js';
import type { Policy } from './policies.js';

/**
 * Postgres connections of each instance of a service: a pool of 10, 2 of TypeORM, and one for the migration lock at the
 * start, later for the readiness probe.
 */
const connectionsOfInstance = 13;
/** Postgres connections for replication, the operator, metrics and psql, and those that the server reserves. */
const connectionsOfOthers = 20;
/** All paths that the gateway serves, with parameters such as `{saleId}`: those of the API, and its pages. */
const publicPaths = Object.keys({ ...document.paths, ...document['x-outside'] });
/** Paths that buyers, payment providers and sales partners do not need: admin API, console, development log-in, probes, metrics. */
const isInternal = (name: string): boolean => /^\/(?:v1\/(?:admin|dev)\/|console\/|livez$|readyz$|metrics$)/.test(name);

/** The names of the object stores that archive the log of a Postgres cluster. */
const archives = (cluster: Manifest): string[] =>
  (cluster.spec.plugins ?? [])
    .filter((plugin: Manifest) => plugin.isWALArchiver)
    .map((plugin: Manifest) => plugin.parameters.barmanObjectName);

/** Rules for production only. */
export const productionPolicies: Record<string, Policy> = {
  'Postgres has daily backups, an archive of its log, and synchronous replicas': (manifests) => {
    const cluster = named(manifests, 'Cluster/postgres');
    const stores = ofKind(manifests, 'ObjectStore')
      .filter(({ spec }) => spec.configuration.destinationPath)
      .map(({ metadata }) => metadata.name);
    return [
      ...(archives(cluster).some((name) => stores.includes(name)) ? [] : ['no archive']),
      ...(ofKind(manifests, 'ScheduledBackup').some(
        ({ spec }) => spec.cluster.name === 'postgres' && spec.schedule.split(' ').length === 6,
      )
        ? []
        : ['no backup']),
      ...(cluster.spec.instances >= 3 && cluster.spec.postgresql.synchronous?.number >= 1
        ? []
        : ['a commit is on one machine']),
    ];
  },
  'the edge routes exactly the public paths to buyers, and protects those of operators': (manifests) => {
    const backTo = (rule: Manifest): boolean =>
      rule.backendRefs?.length === 1 &&
      ofKind(manifests, 'Service').some(
        ({ metadata, spec }) =>
          metadata.name === rule.backendRefs[0].name &&
          spec.ports.some(({ port }: Manifest) => port === rule.backendRefs[0].port),
      );
    const leads = (route: Manifest, path: string): boolean =>
      route.spec.rules.some(
        (rule: Manifest) =>
          backTo(rule) &&
          rule.matches.some((one: Manifest) =>
            one.path.type === 'Exact'
              ? path === one.path.value
              : path === one.path.value || path.startsWith(`${one.path.value}/`),
          ),
      );
    const shop = named(manifests, 'HTTPRoute/gateway');
    const operators = named(manifests, 'HTTPRoute/operators');
    const partners = named(manifests, 'HTTPRoute/partners');
    const routeOf = (path: string): Manifest => (path.startsWith('/v1/partners/') ? partners : shop);
    const guarded = ofKind(manifests, 'SecurityPolicy').some(
      ({ spec }) =>
        spec.authorization?.defaultAction === 'Deny' &&
        spec.targetRefs.some(({ kind, name }: Manifest) => kind === 'HTTPRoute' && name === 'operators'),
    );
    const limited = ['gateway', 'partners'].every((route) =>
      ofKind(manifests, 'BackendTrafficPolicy').some(
        ({ spec }) => spec.rateLimit && spec.targetRefs.some(({ name }: Manifest) => name === route),
      ),
    );
    return [
      ...publicPaths
        .filter((path) => leads(routeOf(path), path) === isInternal(path))
        .map((path) => `the shop: ${path}`),
      ...publicPaths
        .filter((path) => leads(partners, path) && routeOf(path) === shop)
        .map((path) => `the partners: ${path}`),
      ...publicPaths
        .filter((path) => /^\/v1\/(?:admin|login\/staff)\//.test(path) && !leads(operators, path))
        .map((path) => `the operators: ${path}`),
      ...(guarded ? [] : ['the operators can be reached from anywhere']),
      ...(limited ? [] : ['no limit at the edge']),
      ...(shop.spec.hostnames[0] === operators.spec.hostnames[0] ? ['one name for both'] : []),
    ];
  },
  // Envoy's own limit is 1,024 requests at once, and each buyer with an event stream is one.
  'the edge lets through all event streams that the gateways allow': (manifests) => {
    const { maxReplicas } = named(manifests, 'HorizontalPodAutoscaler/gateway').spec;
    const streams = maxReplicas * switchValues(false)['streams.open-max'];
    const { circuitBreaker = {} } = ofKind(manifests, 'BackendTrafficPolicy')[0]?.spec ?? {};
    return ['maxConnections', 'maxPendingRequests', 'maxParallelRequests'].filter(
      (limit) => !(circuitBreaker[limit] >= streams),
    );
  },
  'the services that sell are evicted last': (manifests) => {
    const [priority] = ofKind(manifests, 'PriorityClass');
    return ['Deployment/gateway', 'Deployment/seckill', 'Deployment/order', 'StatefulSet/redis'].filter(
      (name) => named(manifests, name).spec.template.spec.priorityClassName !== priority?.metadata.name,
    );
  },
  'Postgres allows enough connections for all instances': (manifests) => {
    const replicasMax = (one: Workload): number =>
      ofKind(manifests, 'ScaledObject', 'HorizontalPodAutoscaler').find(
        ({ spec }) => spec.scaleTargetRef.name === one.manifest.metadata.name,
      )?.spec.maxReplicaCount ??
      one.manifest.spec.replicas ??
      Infinity;
    const needed = apps(manifests)
      .filter(({ container }) => envOf(container)['DATABASE_URL_FILE'])
      .reduce(
        (sum, one) =>
          sum + (replicasMax(one) + one.manifest.spec.strategy.rollingUpdate.maxSurge) * connectionsOfInstance,
        0,
      );
    const allowed =
      Number(named(manifests, 'Cluster/postgres').spec.postgresql.parameters.max_connections) - connectionsOfOthers;
    return needed <= allowed ? [] : [`${needed} needed, ${allowed} allowed`];
  },
  'production has neither the development log-in nor the sandbox': (manifests) =>
    apps(manifests).flatMap(({ name, app, container }) => [
      ...(envOf(container)['NODE_ENV'] === 'production' ? [] : [`${name}: not in production`]),
      ...(app === 'sandbox-payment' ? ['money of the sandbox'] : []),
    ]),
};
