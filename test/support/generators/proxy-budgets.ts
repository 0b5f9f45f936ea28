import { readFileSync } from 'node:fs';
import { switches, type SwitchName } from '@floodgate/contracts';
import { limitedRoute, type RequestClass } from '../../../apps/gateway/src/limits/request-class.js';
import { operationOf, operations, type Operation } from '../../../apps/gateway/src/openapi/openapi-document.js';

const shareOf = (limit: SwitchName, share: number): number => Math.round(Number(switches[limit].default) * share);

/** Requests in flight at the proxy, as shares of the gateway's default limits. Each proxy scales them to its memory. */
const budgets = {
  streams: shareOf('streams.open-max', 1 / 40),
  browsing: shareOf('in-flight.reads-max', 1 / 5),
  reservations: shareOf('in-flight.reservations-max', 1 / 5),
  logins: shareOf('in-flight.reads-max', 1 / 50),
  orders: shareOf('in-flight.reads-max', 1 / 50),
  payments: shareOf('in-flight.payments-max', 1 / 8),
  webhooks: shareOf('in-flight.payments-max', 1 / 32),
  staff: shareOf('in-flight.staff-max', 1 / 4),
  staff_streams: shareOf('in-flight.staff-max', 1 / 10),
};
export type ProxyClass = keyof typeof budgets;
const classes = Object.keys(budgets) as ProxyClass[];

/** These classes also share a pool, so that each can have a large budget without connections set aside for all three. */
const crowd: readonly ProxyClass[] = ['streams', 'browsing', 'reservations'];
/** When streams and one of the other two are full, the third still has a quarter of its budget. */
const crowdMax = budgets.streams + Math.ceil(1.25 * Math.max(budgets.browsing, budgets.reservations));
const requestsMax = classes.reduce((sum, name) => sum + (crowd.includes(name) ? 0 : budgets[name]), crowdMax);
/**
 * A request takes two connections, one from the client and one to the gateway. A sixth more covers idle connections to the
 * gateway, requests that are being refused, and the sixteenth that nginx keeps free.
 */
const connections = Math.ceil((2 * requestsMax * 7) / 6);

/** The proxy splits some of the gateway's classes, because its smaller budgets are easier to fill. */
const classByGatewayClass: Record<RequestClass, (operation: Operation) => ProxyClass> = {
  streams: ({ id }) => (id === 'streamProbe' ? 'staff' : 'streams'),
  reads: ({ id, path }) => {
    if (id === 'getMe') return 'staff'; // The console cannot start without it.
    return /^\/v1\/(?:reservations|orders|payments|me\/orders)|payment-providers$/.test(path) ? 'orders' : 'browsing';
  },
  // Requests for entry tokens and puzzles must not crowd out buyers whose turn it is.
  reservations: ({ id }) => (id === 'createReservation' || id === 'placeShopOrder' ? 'reservations' : 'browsing'),
  logins: ({ path }) => (path.startsWith('/v1/login/staff/') ? 'staff' : 'logins'),
  payments: ({ id }) => (id === 'receivePaymentCallback' ? 'webhooks' : 'payments'),
  staff: ({ id }) => (id === 'streamLiveSale' ? 'staff_streams' : 'staff'),
  probes: () => 'staff',
};

/** Whole subtrees, including pages that are not part of the API. */
const classByPrefix: Record<string, ProxyClass> = {
  '/v1/admin/': 'staff',
  '/console': 'staff',
  '/v1/partners/': 'payments',
  '/checkout/': 'payments',
};

const patternOf = ({ path }: Operation): string => `${path.replaceAll(/\{\w+\}/g, '[^/]+')}/?$`;

/** Patterns ignore the method, so that a CORS preflight shares its request's budget. Webhook URLs may end with a slash. */
function patternsOf(name: ProxyClass): string[] {
  const prefixes = Object.keys(classByPrefix).filter((prefix) => classByPrefix[prefix] === name);
  const paths = [...operations.values()]
    .filter((operation) => classByGatewayClass[limitedRoute(operation).kind](operation) === name)
    .filter(({ path }) => !prefixes.some((prefix) => path.startsWith(prefix)))
    .map(patternOf);
  return [...new Set(paths)].map((pattern) => `^${pattern}`);
}

/** nginx does not count a request whose key is empty. */
const zone = (name: string, members: readonly ProxyClass[]): string[] => [
  `map $floodgate_class $floodgate_in_${name} { ${members.map((member) => `${member} 1;`).join(' ')} }`,
  `limit_conn_zone $floodgate_in_${name} zone=floodgate_${name}:512k;`,
];
const limit = (name: string, max: number): string => `limit_conn floodgate_${name} ${max}; # scaled`;

const sections: Record<string, string[]> = {
  classes: [
    `# The numbers marked "scaled" need this many worker connections in total: ${connections}`,
    '# Polls must not crowd out queue entries, not even those of the same URL.',
    'map $request_method $floodgate_entry_class { GET browsing; HEAD browsing; default reservations; }',
    'map $uri $floodgate_class {',
    '  default browsing;',
    `  "~^${patternOf(operationOf('putQueueEntry'))}" $floodgate_entry_class;`,
    // The first match wins, so later rows of the table take precedence.
    ...classes
      .filter((name) => name !== 'browsing')
      .toReversed()
      .flatMap((name) => patternsOf(name).map((pattern) => `  "~${pattern}" ${name};`)),
    // Subtrees come last, because a shop's orders are under /v1/admin/ but must not use up the budget of staff.
    ...Object.entries(classByPrefix).map(([prefix, name]) => `  "~^${prefix}" ${name};`),
    '}',
    ...classes.flatMap((name) => zone(name, [name])),
    ...zone('crowd', crowd),
  ],
  budgets: [
    ...classes.filter((name) => name !== 'streams').map((name) => limit(name, budgets[name])),
    limit('crowd', crowdMax),
    '',
    "# Streams are shed first, once the crowd's pool is half full. Their pages poll instead.",
    `location ~ ${patternsOf('streams').join('|')} {`,
    `  ${limit('streams', budgets.streams)}`,
    `  ${limit('crowd', Math.floor(crowdMax / 2))}`,
    '  proxy_pass http://gateway;',
    '}',
  ],
};

/** The nginx template, with its generated sections brought up to date. */
export function proxyFiles(): Record<string, string> {
  const file = 'deploy/nginx/floodgate.conf.template';
  const text = readFileSync(new URL(`../../../${file}`, import.meta.url), 'utf8').replaceAll(
    /^( *)# generated:(\w+)\n[^]*?# \/generated$/gm,
    (_section, indent: string, name: string) =>
      [`# generated:${name}`, ...sections[name]!, '# /generated'].map((line) => (indent + line).trimEnd()).join('\n'),
  );
  return { [file]: text };
}
