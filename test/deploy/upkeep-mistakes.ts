import { containerOf, type Mistake } from './mistake.js';
import { named } from './manifests.js';

const changing = 'an update changes nothing that cannot be changed or belongs to the pre-scaling';
const shrinking = 'no autoscaler leaves one instance, or removes instances because the broker is away';
const draining = 'every node can be drained';

/** Mistakes in the manifests that hurt during updates, restarts and drains, and the rule that must find each. */
export const upkeepMistakes: Mistake[] = [
  [
    'a Job with a fixed name',
    changing,
    (all) => {
      all.push({ kind: 'Job', metadata: { name: 'migrate' }, spec: { template: { spec: { containers: [{}] } } } });
    },
  ],
  [
    'a manifest with the field that the pre-scaling writes',
    changing,
    (all) => {
      named(all, 'HorizontalPodAutoscaler/gateway').spec.behavior.scaleDown.selectPolicy = 'Max';
    },
  ],
  [
    'an autoscaler without a minimum',
    shrinking,
    (all) => {
      delete named(all, 'HorizontalPodAutoscaler/gateway').spec.minReplicas;
    },
  ],
  [
    'a fixed number of instances without the broker',
    shrinking,
    (all) => {
      delete named(all, 'ScaledObject/order').spec.fallback.behavior;
    },
  ],
  [
    'an open port that the service does not know',
    'a service knows the ports on which it can call the addresses that people save',
    (all) => {
      named(all, 'NetworkPolicy/fulfilment').spec.egress.at(-1).ports.push({ protocol: 'TCP', port: 8443 });
    },
  ],
  [
    'a budget that allows no disruption',
    draining,
    (all) => {
      named(all, 'PodDisruptionBudget/redis').spec.maxUnavailable = 0;
    },
  ],
  [
    'a single Postgres that must not leave',
    draining,
    (all) => {
      named(all, 'Cluster/postgres').spec.instances = 1;
    },
  ],
  [
    'a certificate for a server in another namespace',
    'the certificates of Postgres and RabbitMQ have the names of the servers',
    (all) => {
      named(all, 'Certificate/rabbitmq').spec.dnsNames = ['rabbitmq.shop.svc'];
    },
  ],
  [
    'a Postgres that waits for its clients',
    'every server stops quickly',
    (all) => {
      delete named(all, 'Cluster/postgres').spec.smartShutdownTimeout;
    },
  ],
  [
    'a small volume of the broker',
    'the volume of a broker is much larger than the free space that it demands',
    (all) => {
      named(all, 'RabbitmqCluster/rabbitmq').spec.persistence.storage = '5Gi';
    },
  ],
  [
    'a probe that only opens a connection',
    'no probe only opens a connection',
    (all) => {
      containerOf(all, 'StatefulSet/redis').livenessProbe = { tcpSocket: { port: 'redis' } };
    },
  ],
  [
    'time-outs for only one route',
    'the edge ends no request, and leaves idle connections before the gateway closes them',
    (all) => {
      named(all, 'BackendTrafficPolicy/gateway').spec.targetRefs.pop();
    },
  ],
];
