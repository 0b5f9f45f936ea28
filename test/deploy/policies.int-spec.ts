import { describe, expect, it } from '@jest/globals';
import { nodeFlags, nodeFlagsOf, type AppName } from '../../tools/local-platform/src/supervisor/services.js';
import {
  apps,
  chartExamples,
  envOf,
  named,
  ofKind,
  overlays,
  readManifests,
  type Overlay,
  type Rendering,
} from './manifests.js';
import { monitoringPolicies } from './monitoring-policies.js';
import { policies, type Policy } from './policies.js';
import { productionPolicies } from './production-policies.js';
import { scrapingPolicies } from './scraping-policies.js';
import { upkeepPolicies } from './upkeep-policies.js';

const everywhere: Record<string, Policy> = { ...policies, ...upkeepPolicies };
const inProduction: Record<string, Policy> = {
  ...everywhere,
  ...productionPolicies,
  ...monitoringPolicies,
  ...scrapingPolicies,
};

const rulesOf: Record<Rendering, Record<string, Policy>> = {
  dev: everywhere,
  small: everywhere,
  'small-mail': everywhere,
  staging: { ...everywhere, ...productionPolicies },
  restored: everywhere,
  prod: inProduction,
  managed: everywhere,
  cells: everywhere,
  'chart-minimal': everywhere,
  'chart-full': everywhere,
  'chart-gitops': everywhere,
};

describe.each([...overlays, ...chartExamples])('the manifests of %s', (overlay) => {
  // The rules are about one installation. Of two cells, north has more parts.
  const manifests = readManifests(overlay).filter(({ metadata }) => metadata.namespace !== 'floodgate-south');
  const rules = rulesOf[overlay];

  it.each(Object.entries(rules))('%s', (_rule, policy) => {
    expect(policy(manifests)).toEqual([]);
  });

  it('contain every service', () => {
    expect(
      apps(manifests)
        .map(({ app }) => app)
        .sort(),
    ).toEqual(
      [
        'fulfilment',
        'gateway',
        'notification',
        'order',
        'promotion',
        'seckill',
        ...(overlay === 'dev' ? ['sandbox-payment'] : []),
      ].sort(),
    );
  });
});

it('manifests start each app with the flags that it has on a local platform', () => {
  const ofImage = ['node', ...nodeFlags, 'main.js'];
  for (const { app, container } of apps(readManifests('prod')))
    expect([app, container.command ?? ofImage]).toEqual([app, ['node', ...nodeFlagsOf(app as AppName), 'main.js']]);
});

it('mails to buyers lead to their orders, and name times in the time zone of the shop', () => {
  const { template } = named(readManifests('managed'), 'Deployment/notification').spec;
  expect(envOf(template.spec.containers[0])).toMatchObject({
    BUYER_MAIL: '{mail}',
    ORDER_LINK: 'https://shop.example.com/#/orders',
    BUYER_TIME_ZONE: 'Europe/Berlin',
  });
});

describe('two environments', () => {
  /** What would be used by both if a value was not copied to all its places. */
  const ownParts = (overlay: Overlay): Record<string, string[]> => {
    const manifests = readManifests(overlay);
    const env = envOf(named(manifests, 'Deployment/gateway').spec.template.spec.containers[0]);
    const external = ofKind(manifests, 'ExternalSecret').map(({ spec }) => spec);
    return {
      namespaces: manifests.flatMap(({ metadata }) => metadata.namespace ?? []),
      hosts: ofKind(manifests, 'HTTPRoute').flatMap(({ spec }) => spec.hostnames),
      listeners: ofKind(manifests, 'Gateway').flatMap(({ spec }) =>
        spec.listeners.map(({ hostname }: { hostname: string }) => hostname),
      ),
      buckets: ofKind(manifests, 'ObjectStore').map(({ spec }) => spec.configuration.destinationPath),
      providers: ['JWKS_URL', 'JWT_ISSUER', 'LOGIN_ISSUER', 'CORS_ORIGINS'].map((name) => env[name]!),
      secrets: external.flatMap(({ data }) =>
        data.map(({ remoteRef }: { remoteRef: { key: string } }) => remoteRef.key),
      ),
      stores: external.map(({ secretStoreRef }) => secretStoreRef.name),
      certificates: ofKind(manifests, 'Certificate').flatMap(({ spec }) =>
        (spec.dnsNames ?? []).filter((name: string) => !name.startsWith('redis')),
      ),
    };
  };
  const staging = ownParts('staging');
  const production = ownParts('prod');

  it.each(Object.keys(production))('share no %s', (part) => {
    expect(production[part]).not.toEqual([]);
    expect(production[part]!.filter((one) => staging[part]!.includes(one))).toEqual([]);
  });
});

it('a recovery makes a new cluster of Postgres from the backups of the old one, and gives it to the services', () => {
  const [before, after] = [readManifests('staging'), readManifests('restored')].map((manifests) => {
    const [cluster] = ofKind(manifests, 'Cluster');
    return { cluster, backup: ofKind(manifests, 'ScheduledBackup')[0].spec.cluster.name as string };
  });
  const { bootstrap, externalClusters, ...spec } = after!.cluster.spec;
  expect(after!.cluster.metadata.name).not.toBe(before!.cluster.metadata.name);
  expect(after!.backup).toBe(after!.cluster.metadata.name);
  expect(externalClusters[0]).toMatchObject({
    name: bootstrap.recovery.source,
    plugin: { parameters: { serverName: before!.cluster.metadata.name } },
  });
  // The same sizes and settings: a server with fewer connections could not even read the log.
  expect(spec.postgresql).toEqual(before!.cluster.spec.postgresql);
});
