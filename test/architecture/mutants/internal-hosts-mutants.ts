import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const client = 'libs/platform/src/outbound/outbound.client.ts';
const clientTest = 'libs/platform/src/outbound/outbound.client.spec.ts';
const settingTest = 'apps/fulfilment/src/webhooks/internal-hosts.spec.ts';

/** A webhook reaches only those internal hosts that an operator has listed for its merchant. */
export const internalHostsMutants: readonly Mutant[] = [
  {
    name: 'internal-host-of-another-merchant',
    guard: 'a listed host is open only to its merchant',
    file: 'apps/fulfilment/src/webhooks/webhook-clients.ts',
    find: 'host.merchantId === merchantId',
    replace: 'true',
    test: { path: settingTest, name: 'only for the merchant' },
  },
  {
    name: 'unlisted-internal-host',
    guard: 'an internal host that is not listed is refused',
    file: client,
    find: 'if (!this.isListed(url)) throw',
    replace: 'if (false) throw',
    test: { path: clientTest, name: 'does not open' },
  },
  {
    name: 'listed-name-leads-anywhere',
    guard: 'a listed name cannot lead to a link-local or loopback address',
    file: client,
    find: 'mayListedHostHave(host, address)',
    replace: 'true',
    test: { path: clientTest, name: 'once its name leads to' },
  },
  {
    name: 'gateway-under-another-name',
    guard: "a listed host cannot lead to the gateway's address",
    file: client,
    find: 'own.includes(address)',
    replace: 'false',
    test: { path: clientTest, name: 'one of our own servers' },
  },
  {
    name: 'own-server-is-listed',
    guard: "the ports of Floodgate's own servers cannot be listed",
    file: 'apps/fulfilment/src/webhooks/internal-hosts.ts',
    find: 'ports.includes(port)',
    replace: 'false',
    test: { path: settingTest, name: 'refuses our own server' },
  },
];
