import { describe, expect, it } from '@jest/globals';
import { envOf, named, ofKind, readManifests, selects, type Manifest } from './manifests.js';
import { admits } from './network.js';

const gatewayEnv = (manifests: Manifest[]) =>
  envOf(named(manifests, 'Deployment/gateway').spec.template.spec.containers[0]);
const cells = ['north', 'south'].map((cell) =>
  readManifests('cells').filter(({ metadata }) => metadata.namespace === `floodgate-${cell}`),
);

describe('the small production', () => {
  const manifests = readManifests('small');

  it('needs no operator and one Secret', () => {
    const groups = new Set(manifests.map(({ apiVersion }) => apiVersion));
    expect(groups).toEqual(new Set(['apps/v1', 'networking.k8s.io/v1', 'policy/v1', 'v1']));
    const secrets = ofKind(manifests, 'Deployment').flatMap(({ spec }) =>
      spec.template.spec.volumes[0].projected.sources.map(({ secret }: Manifest) => secret.name),
    );
    expect(new Set(secrets)).toEqual(new Set(['floodgate']));
  });

  it('gives each service only the secrets that it reads', () => {
    for (const { spec } of ofKind(manifests, 'Deployment')) {
      const { volumes, containers } = spec.template.spec;
      const files = volumes[0].projected.sources.flatMap(({ secret }: Manifest) =>
        secret.items.map(({ path }: Manifest) => `${path}_FILE`),
      );
      const read = Object.keys(envOf(containers[0])).filter((name) => name.endsWith('_FILE'));
      expect(files.filter((name: string) => !/^(?:postgres|redis)-ca/.test(name)).sort()).toEqual(read.sort());
    }
  });

  it('leads both hosts to the gateway, which keeps staff to their host and their networks', () => {
    const { rules, tls } = named(manifests, 'Ingress/edge').spec;
    const { MERCHANT_HOST, CONSOLE_HOST, CONSOLE_NETWORKS } = gatewayEnv(manifests);
    expect(rules.map(({ host }: Manifest) => host)).toEqual([MERCHANT_HOST, CONSOLE_HOST]);
    expect(tls[0].hosts).toEqual([MERCHANT_HOST, CONSOLE_HOST]);
    expect(CONSOLE_NETWORKS).toBe('198.51.100.0/24');
    const from = (port: number) =>
      admits(manifests, { 'app.kubernetes.io/name': 'gateway' }, { namespace: 'traefik' }, port);
    expect([from(8080), from(9464)]).toEqual([true, false]);
  });
});

it.each([
  ['managed', readManifests('managed')],
  ['a cell', cells[0]!],
])(
  'in %s, only a host at which the gateway ignores the roles of staff has the console for every network',
  (_, manifests) => {
    const guarded = ofKind(manifests, 'SecurityPolicy').flatMap(({ spec }) =>
      spec.targetRefs.map(({ name }: Manifest) => name),
    );
    const open = ofKind(manifests, 'HTTPRoute').filter(
      ({ metadata, spec }) => !guarded.includes(metadata.name) && JSON.stringify(spec.rules).includes('/v1/admin'),
    );
    expect(open.flatMap(({ spec }) => spec.hostnames)).toEqual([gatewayEnv(manifests)['MERCHANT_HOST']]);
  },
);

describe('two cells', () => {
  const manifests = readManifests('cells');

  it('are behind one edge, which accepts all their routes', () => {
    const [edge, ...others] = ofKind(manifests, 'Gateway');
    expect(others).toEqual([]);
    for (const { metadata, spec } of ofKind(manifests, 'HTTPRoute')) {
      const [{ name, namespace, sectionName }] = spec.parentRefs;
      const { hostname, allowedRoutes } = edge.spec.listeners.find((one: Manifest) => one.name === sectionName);
      const { labels } = named(manifests, `Namespace/${metadata.namespace}`).metadata;
      expect({ name, namespace }).toEqual(edge.metadata);
      expect(spec.hostnames[0].replace(/^[^.]+/, '*')).toBe(hostname);
      expect(selects(allowedRoutes.namespaces.selector, labels)).toBe(true);
    }
  });

  it('share no host and no secret', () => {
    const [north, south] = cells.map((cell) => [
      ...ofKind(cell, 'HTTPRoute').flatMap(({ spec }) => spec.hostnames),
      ...ofKind(cell, 'ExternalSecret').flatMap(({ spec }) =>
        spec.data.map(({ remoteRef }: Manifest) => remoteRef.key),
      ),
    ]);
    expect(north).toContain('floodgate-north/order-postgres');
    expect(north!.filter((one) => south!.includes(one))).toEqual([]);
  });
});
