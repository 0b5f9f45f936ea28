import { named, ofKind, servers, workloads, type Manifest } from './manifests.js';
import { type Mistake, without, environment, reaching, budgets, edge, containerOf } from './mistake.js';
import { allows } from './network.js';

const probing = 'every server has three probes';
/** Variables with a default value. The rule about missing variables accepts their absence, so the tests do not remove them. */
const optional = [
  'REDIS_CLUSTER',
  'BEACON_URLS',
  'WITNESS_URLS',
  'OUTBOUND_PORTS',
  'RUNBOOK_LINK',
  'NODE_ENV',
  'NAMESPACE',
  'INTERNAL_HOST',
  'HOST',
  'TRUSTED_PROXIES',
  'DEV_LOGIN',
  'PUBLIC_URL',
  'REDIRECT_HTTP',
  'JWT_ISSUER',
  'JWT_ROLES_CLAIM',
  'JWT_DEFAULT_ROLE',
  'JWT_MERCHANT_CLAIM',
  'JWT_MAIL_CLAIM',
  'JWT_AUDIENCE',
  'CORS_ORIGINS',
  'CONSOLE_HOST',
  'LOGIN_SCOPE',
  'MAIL_LOGIN_SECRET_FILE',
  'STAFF_OPERATORS',
];

/** Tokens are checked with our own secret, with the keys of an identity provider, or with the staff list. */
const isReplaced = (name: string, env: Manifest[]): boolean =>
  name === 'JWT_SECRET_FILE' && env.some((one) => ['JWKS_URL', 'STAFF_OPERATORS'].includes(one.name));

/** Mistakes that are generated from the manifests: each removes one part. */
export const removals = (all: Manifest[]): Mistake[] => [
  ...allows(all).map(({ what, remove }): Mistake => [`NetworkPolicy ${what}`, reaching, remove]),
  ...servers(all).flatMap(({ name }) =>
    ['startupProbe', 'readinessProbe', 'livenessProbe'].map((probe): Mistake => [
      `${name} without its ${probe}`,
      probing,
      (copy) => {
        delete containerOf(copy, name)[probe];
      },
    ]),
  ),
  ...workloads(all)
    .filter(({ container: { image } }) => /floodgate\//.test(image))
    .flatMap(({ name, container: { env } }) =>
      env
        .filter((one: Manifest) => !optional.includes(one.name) && !isReplaced(one.name, env))
        .map((one: Manifest): Mistake => [
          `${name} without ${one.name}`,
          environment,
          (copy) => {
            without(containerOf(copy, name).env, (other) => other.name === one.name);
          },
        ]),
    ),
  ...ofKind(all, 'PodDisruptionBudget').map(({ metadata: { name } }): Mistake => [
    `the budget of ${name} selects another`,
    budgets,
    (copy) => {
      named(copy, `PodDisruptionBudget/${name}`).spec.selector.matchLabels['app.kubernetes.io/name'] = 'nobody';
    },
  ]),
  ...ofKind(all, 'HTTPRoute').flatMap(
    ({
      metadata: { name },
      spec: {
        rules: [{ matches }],
      },
    }) =>
      matches
        .filter(({ path }: Manifest) => name === 'gateway' || ['/v1/admin', '/v1/login/staff'].includes(path.value))
        .map(({ path }: Manifest): Mistake => [
          `the route ${name} without ${path.value}`,
          edge,
          (copy) => {
            without(named(copy, `HTTPRoute/${name}`).spec.rules[0].matches, (one) => one.path.value === path.value);
          },
        ]),
  ),
  ...ofKind(all, 'PodDisruptionBudget').map(({ metadata: { name } }): Mistake => [
    `no budget of ${name}`,
    budgets,
    (copy) => {
      without(copy, (one) => one.kind === 'PodDisruptionBudget' && one.metadata.name === name);
    },
  ]),
];
