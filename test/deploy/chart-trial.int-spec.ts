import { beforeAll, describe, expect, it } from '@jest/globals';
import { files } from '../architecture/source.js';
import { environmentErrors } from './environment.js';
import { appOf, envOf, exampleWith, helmError, nameOf, named, ofKind, workloads, type Manifest } from './manifests.js';
import { admits, mayReach } from './network.js';
import { policies } from './policies.js';

const trialWith = (values: object = {}, ...options: string[]): Manifest[] =>
  exampleWith('trial', { 'image.repository': 'registry.example.com/floodgate', ...values }, ...options);

describe('the trial', () => {
  let manifests: Manifest[];
  let keys: Record<string, string>;
  const labelsOf = (name: string): Record<string, string> =>
    named(manifests, `Deployment/${name}`).spec.template.metadata.labels;

  beforeAll(() => {
    manifests = trialWith();
    const entries = Object.entries<string>(named(manifests, 'Secret/floodgate-trial-keys').data);
    keys = Object.fromEntries(entries.map(([name, value]) => [name, atob(value)]));
  });

  it('runs one pod of each service and server, within one CPU of requests and 4 GiB of limits', () => {
    const all = workloads(manifests);
    const total = (of: (resources: Manifest) => string, unit: string): number =>
      all.reduce((sum, { container }) => sum + Number(of(container.resources).split(unit)[0]), 0);
    expect(all.map(({ manifest }) => manifest.spec.replicas)).toEqual(Array.from({ length: 10 }, () => 1));
    // On a node with two CPUs, Kubernetes itself may request the other one.
    expect(total(({ requests }) => requests.cpu, 'm')).toBeLessThanOrEqual(1_000);
    expect(total(({ limits }) => limits.memory, 'Mi')).toBeLessThanOrEqual(4_096);
  });

  it.each([
    'every pod is restricted',
    'only pods that need it have an API token, and each of ours has its own account',
    'every service selects one workload with an open port',
    'every address is that of an existing service',
    'no connection in or out is allowed by default',
  ])('%s', (rule) => {
    // Links for browsers lead to the forwarded port, not to a Service.
    const reachable = JSON.parse(JSON.stringify(manifests).replaceAll('http://localhost:8080', 'https://localhost'));
    expect(policies[rule]!(reachable)).toEqual([]);
  });

  it('gives each app valid settings, with the development login and the sandbox provider', () => {
    const apps = workloads(manifests).filter(({ container }) => appOf(container));
    const errors = apps.flatMap(({ container }) => {
      const fromSecret = container.env.flatMap(({ name, valueFrom }: Manifest) =>
        valueFrom ? [[name, keys[valueFrom.secretKeyRef.key]]] : [],
      );
      // The image's entry point reads SEMI_SPACE_MB.
      const { SEMI_SPACE_MB: _size, ...env } = { ...envOf(container), ...Object.fromEntries(fromSecret) };
      return environmentErrors(appOf(container)!, env);
    });
    expect([apps.length, errors]).toEqual([7, []]);
    const settingsOf = (name: string) => envOf(named(manifests, `Deployment/${name}`).spec.template.spec.containers[0]);
    expect(settingsOf('gateway')).toMatchObject({ DEV_LOGIN: 'true', CONSOLE_NETWORKS: '127.0.0.1,::1' });
    expect(settingsOf('order')).toHaveProperty('SANDBOX_URL');
  });

  it('reads only its own Secret, and leaves nothing behind for a later installation', () => {
    const sources = workloads(manifests).flatMap(({ pod }) => pod.volumes[0].projected?.sources ?? []);
    const foreign = sources.filter(
      ({ secret }) => secret.name !== 'floodgate-trial-keys' || !keys[secret.items[0].key],
    );
    expect([sources.length > 0, foreign]).toEqual([true, []]);
    for (const trial of [manifests, trialWith({ generateKeys: true })]) {
      expect(ofKind(trial, 'Secret').map(nameOf)).toEqual(['Secret/floodgate-trial-keys']);
      expect(JSON.stringify(trial)).not.toContain('resource-policy');
    }
  });

  it.each([
    ['order', 'postgres', 5432, true],
    ['gateway', 'rabbitmq', 5672, true],
    ['seckill', 'redis', 6379, true],
    ['order', 'sandbox-payment', 8080, true],
    ['sandbox-payment', 'gateway', 8080, true],
    ['gateway', 'postgres', 5432, false],
    ['notification', 'gateway', 8080, false],
  ])('lets %s reach %s on %d: %s', (from, to, port, isAllowed) => {
    expect(mayReach(manifests, { labels: labelsOf(from) }, { labels: labelsOf(to) }, port)).toBe(isAllowed);
  });

  it('is closed to an ingress controller, and reaches no other database', () => {
    expect(admits(manifests, labelsOf('gateway'), { namespace: 'traefik' }, 8080)).toBe(false);
    expect(mayReach(manifests, { labels: labelsOf('order') }, { address: '10.20.2.7' }, 5432)).toBe(false);
  });

  it("limits RabbitMQ's memory like one server does", () => {
    const ownLines = named(manifests, 'ConfigMap/floodgate-trial').data['rabbitmq.conf'].trim().split('\n');
    expect(files('deploy/server/config/rabbitmq.conf')[0]!.text.split('\n')).toEqual(expect.arrayContaining(ownLines));
  });
});

describe('a trial refuses', () => {
  it.each([
    ['ingress.enabled', true],
    ['httpRoute.enabled', true],
    ['service.type', 'NodePort'],
    ['service.type', 'LoadBalancer'],
    ['service.annotations', { 'tailscale.com/expose': 'true' }],
    ['networkPolicy.enabled', false],
    ['networkPolicy.ingressNamespace', 'traefik'],
    ['networkPolicy.ingressNetworks', ['0.0.0.0/0']],
    ['host', 'shop.example.com'],
    ['staff.host', 'staff.example.com'],
    ['extraObjects', [{ apiVersion: 'networking.k8s.io/v1', kind: 'Ingress', metadata: { name: 'own' } }]],
    ['stripe.enabled', true],
    ['mail.enabled', true],
    ['oidc.issuer', 'https://id.example.com'],
    ['generateKeys', false],
    ['existingSecret', 'production'],
    ['secrets', { STRIPE_SECRET_KEY: {} }],
    ['services.order.secrets', { DATABASE_URL: { name: 'postgres-app' } }],
    ['settings.ALIPAY_APP_ID', '2021000000000000'],
    ['services.order.settings.WECHAT_PAY_APP_ID', 'wx0'],
    ['settings.TEST_PAYMENTS', false],
  ])('%s = %j', (name, value) => {
    expect(() => trialWith({ [name]: value })).toThrow(
      helmError(`a trial refuses ${name.replace(/.*settings\./, '')}`),
    );
  });

  it('to replace an installation', () => {
    expect(() => trialWith({}, '--is-upgrade')).toThrow(helmError("can't become a trial"));
  });

  it("the chart's defaults, and names the file with its values", () => {
    expect(() => exampleWith('minimal', { 'trial.enabled': true })).toThrow(helmError('--values examples/trial.yaml'));
  });
});
