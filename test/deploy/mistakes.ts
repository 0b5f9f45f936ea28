import { named, type Manifest } from './manifests.js';
import { type Mistake, container, without, environment, reaching, budgets, edge, containerOf } from './mistake.js';

const podOf = (manifests: Manifest[], app: string): Manifest =>
  named(manifests, `Deployment/${app}`).spec.template.spec;
const scraping = 'every app is scraped at its metrics address, with the labels that the rules use';
const requesting = 'rules and dashboards use only metrics that exist';
const sending = 'every alert is sent to notification, with a secret that exists';
const stockUpdates = 'every dashboard is in the ConfigMap that Grafana reads';
const queueing = 'every queue of a scaler exists, and KEDA can resolve its broker from another namespace';

/** Mistakes in the manifests, and the rule that must find each. */
export const mistakes: Mistake[] = [
  [
    'no DNS',
    reaching,
    (all) => {
      without(all, ({ metadata }) => metadata.name === 'allow-dns');
    },
  ],
  [
    'no default deny',
    'no connection in or out is allowed by default',
    (all) => {
      without(all, ({ metadata }) => metadata.name === 'default-deny');
    },
  ],
  [
    'a Redis that accepts all pods',
    'no connection in or out is allowed by default',
    (all) => {
      named(all, 'NetworkPolicy/redis').spec.ingress[0].from = [{ podSelector: {} }];
    },
  ],
  [
    'an order service at the edge',
    'only the edge and the monitoring can connect from outside',
    (all) => {
      named(all, 'NetworkPolicy/order').spec.ingress.push(named(all, 'NetworkPolicy/gateway').spec.ingress[1]);
    },
  ],
  [
    'no way to Stripe',
    reaching,
    (all) => {
      without(all, ({ metadata }) => metadata.name === 'order-to-stripe');
    },
  ],
  [
    'a wrong probe path',
    'the probes of every app use its internal port',
    (all) => {
      container(all, 'order').readinessProbe.httpGet.path = '/livez';
    },
  ],
  [
    'a wrong probe port',
    'the probes of every app use its internal port',
    (all) => {
      container(all, 'gateway').livenessProbe.httpGet.port = 'http';
    },
  ],
  [
    'a wrong address of the gateway',
    'every address is that of an existing service',
    (all) => {
      containerOf(all, 'CronJob/pre-scale').env.find(({ name }: Manifest) => name === 'GATEWAY_URL').value =
        'http://gateway:8080';
    },
  ],
  [
    'a broker of another namespace',
    queueing,
    (all) => {
      named(all, 'ConfigMap/rabbitmq-management').data.host = 'http://rabbitmq:15672/';
    },
  ],
  [
    'a Redis without its settings',
    'Redis evicts nothing, and stores its data',
    (all) => {
      without(all, ({ kind, metadata }) => kind === 'ConfigMap' && metadata.name.startsWith('redis-config'));
    },
  ],
  [
    'a secret that is missing in its template',
    'every secret is mounted from a source that contains it',
    (all) => {
      delete named(all, 'ExternalSecret/redis-auth').spec.target.template.data.REDIS_URL;
    },
  ],
  [
    'a budget that protects pods that are not ready',
    budgets,
    (all) => {
      delete named(all, 'PodDisruptionBudget/order').spec.unhealthyPodEvictionPolicy;
    },
  ],
  [
    'a variable that no service reads',
    environment,
    (all) => {
      container(all, 'order').env.push({ name: 'REDIS_URL_FILE', value: '/run/secrets/floodgate/REDIS_URL' });
    },
  ],
  [
    'an invalid value',
    environment,
    (all) => {
      container(all, 'gateway').env.find(({ name }: Manifest) => name === 'PORT').value = 'http';
    },
  ],
  [
    'root',
    'every pod is restricted',
    (all) => {
      podOf(all, 'order').securityContext.runAsUser = 0;
    },
  ],
  [
    'a writable file system',
    'every pod is restricted',
    (all) => {
      delete container(all, 'order').securityContext.readOnlyRootFilesystem;
    },
  ],
  [
    'a broker with the default settings of its operator',
    'every pod is restricted',
    (all) => {
      delete named(all, 'RabbitmqCluster/rabbitmq').spec.override;
    },
  ],
  [
    'a privileged namespace',
    'every pod is restricted',
    (all) => {
      named(all, 'Namespace/floodgate').metadata.labels['pod-security.kubernetes.io/enforce'] = 'baseline';
    },
  ],
  [
    'no memory limit',
    'every container has resource requests and a memory limit',
    (all) => {
      delete container(all, 'seckill').resources.limits;
    },
  ],
  [
    'an unneeded API token',
    'only pods that need it have an API token, and each has its own account',
    (all) => {
      delete podOf(all, 'gateway').automountServiceAccountToken;
    },
  ],
  [
    'too little time for the shutdown',
    'every app gets time for an orderly shutdown, and its replacement starts first',
    (all) => {
      podOf(all, 'gateway').terminationGracePeriodSeconds = 15;
    },
  ],
  [
    'an update that stops instances first',
    'every app gets time for an orderly shutdown, and its replacement starts first',
    (all) => {
      named(all, 'Deployment/gateway').spec.strategy.rollingUpdate.maxUnavailable = 1;
    },
  ],
  [
    'instances that may share one node',
    'every app gets time for an orderly shutdown, and its replacement starts first',
    (all) => {
      delete podOf(all, 'seckill').topologySpreadConstraints;
    },
  ],
  [
    'a service that selects nothing',
    'every service selects one workload with an open port',
    (all) => {
      named(all, 'Service/gateway').spec.selector['app.kubernetes.io/name'] = 'gate';
    },
  ],
  [
    'a secret in a variable',
    'every secret is mounted from a source that contains it',
    (all) => {
      container(all, 'order').env.push({ name: 'CODE_FINGERPRINT_KEY', value: 'q7Hk2ZpX9vLw4NbT8sRd3YcMf6GjUa5E' });
    },
  ],
  [
    'a secret that is not fetched',
    'every secret is mounted from a source that contains it',
    (all) => {
      without(
        named(all, 'ExternalSecret/gateway-secrets').spec.data,
        ({ secretKey }) => secretKey === 'RECEIPT_SECRET',
      );
    },
  ],
  [
    'a secret that is not mounted',
    'every secret is mounted from a source that contains it',
    (all) => {
      without(podOf(all, 'seckill').volumes[0].projected.sources, ({ secret }) => secret.name === 'redis-auth');
    },
  ],
  [
    'a Secret in the repository',
    'every secret is mounted from a source that contains it',
    (all) => {
      all.push({ kind: 'Secret', metadata: { name: 'x' } });
    },
  ],
  [
    'an unknown queue',
    queueing,
    (all) => {
      named(all, 'ScaledObject/order').spec.triggers[0].metadata.queueName = 'floodgate.order.place';
    },
  ],
  [
    'a queue of another namespace',
    queueing,
    (all) => {
      container(all, 'order').env.find(({ name }: Manifest) => name === 'NAMESPACE').value = 'shop';
    },
  ],
  [
    'a replica count besides an autoscaler',
    'every autoscaler has a target without a replica count',
    (all) => {
      named(all, 'Deployment/gateway').spec.replicas = 3;
    },
  ],
  [
    'a Redis that evicts',
    'Redis evicts nothing, and stores its data',
    (all) => {
      const map = all.find(({ kind, metadata }) => kind === 'ConfigMap' && metadata.name.startsWith('redis-config'));
      map.data['redis.conf'] = map.data['redis.conf'].replace('noeviction', 'allkeys-lru');
    },
  ],
  [
    'a Redis Cluster that seckill uses as a single server',
    'seckill has the right setting for a Redis Cluster',
    (all) => {
      without(container(all, 'seckill').env, ({ name }) => name === 'REDIS_CLUSTER');
    },
  ],
  [
    'no backup',
    'Postgres has daily backups, an archive of its log, and synchronous replicas',
    (all) => {
      without(all, ({ kind }) => kind === 'ScheduledBackup');
    },
  ],
  [
    'an app that is not scraped',
    scraping,
    (all) => {
      without(named(all, 'PodMonitor/floodgate').spec.selector.matchExpressions[0].values, (one) => one === 'seckill');
    },
  ],
  [
    'a wrong port for metrics',
    scraping,
    (all) => {
      named(all, 'PodMonitor/floodgate').spec.podMetricsEndpoints[0].port = 'public';
    },
  ],
  [
    'metrics without the job label',
    scraping,
    (all) => {
      without(
        named(all, 'PodMonitor/floodgate').spec.podMetricsEndpoints[0].relabelings,
        ({ targetLabel }) => targetLabel === 'job',
      );
    },
  ],
  [
    'an unknown metric',
    requesting,
    (all) => {
      named(all, 'PrometheusRule/floodgate').spec.groups[0].rules[0].expr = 'max(floodgate_gone_total) > 0';
    },
  ],
  [
    'a rule with a syntax error',
    requesting,
    (all) => {
      named(all, 'PrometheusRule/floodgate').spec.groups[0].rules[0].expr = 'max(floodgate_redis_up';
    },
  ],
  [
    'no rules',
    requesting,
    (all) => {
      without(all, ({ kind }) => kind === 'PrometheusRule');
    },
  ],
  [
    'an alert without the label of its namespace',
    sending,
    (all) => {
      delete named(all, 'PrometheusRule/floodgate').spec.groups[0].rules[0].labels.namespace;
    },
  ],
  [
    'a secret of Alertmanager that nothing creates',
    sending,
    (all) => {
      without(all, ({ kind, metadata }) => kind === 'ExternalSecret' && metadata.name === 'floodgate-alerts');
    },
  ],
  [
    'a missing dashboard',
    stockUpdates,
    (all) => {
      delete named(all, 'ConfigMap/floodgate-dashboards').data['queues.json'];
    },
  ],
  [
    'dashboards without a label',
    stockUpdates,
    (all) => {
      delete named(all, 'ConfigMap/floodgate-dashboards').metadata.labels;
    },
  ],
  [
    'an admin API on the route of buyers',
    edge,
    (all) => {
      named(all, 'HTTPRoute/gateway').spec.rules[0].matches.push({ path: { type: 'PathPrefix', value: '/v1' } });
    },
  ],
  [
    'operators’ routes without an address filter',
    edge,
    (all) => {
      without(all, ({ kind }) => kind === 'SecurityPolicy');
    },
  ],
  [
    'no rate limit',
    edge,
    (all) => {
      without(all, ({ kind }) => kind === 'BackendTrafficPolicy');
    },
  ],
  [
    'an edge with the default limits of Envoy',
    'the edge lets through all event streams that the gateways allow',
    (all) => {
      delete named(all, 'BackendTrafficPolicy/gateway').spec.circuitBreaker;
    },
  ],
  [
    'a Redis that is evicted first',
    'the services that sell are evicted last',
    (all) => {
      delete named(all, 'StatefulSet/redis').spec.template.spec.priorityClassName;
    },
  ],
  [
    'more instances of order than Postgres has connections for',
    'Postgres allows enough connections for all instances',
    (all) => {
      named(all, 'ScaledObject/order').spec.maxReplicaCount = 24;
    },
  ],
  [
    'the development mode',
    'production has neither the development log-in nor the sandbox',
    (all) => {
      container(all, 'gateway').env.find(({ name }: Manifest) => name === 'NODE_ENV').value = 'development';
    },
  ],
];
