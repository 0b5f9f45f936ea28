import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { startGateway, type Gateway } from '../testing/gateway-fixture.js';
import { document, operations } from './openapi-document.js';
import { ServedRoutes } from './served-routes.js';

const allRoles = ['buyer', 'merchant', 'approver', 'operator', 'auditor', 'support'];

describe('the OpenAPI document and the routes', () => {
  let gateway: Gateway;
  let registered: string[];
  beforeAll(async () => {
    gateway = await startGateway();
    registered = gateway.app.get(ServedRoutes, { strict: false }).list();
  });
  afterAll(() => gateway.close());

  it('agree: each route is an operation, or a page listed in x-outside', () => {
    const outside = [
      'GET /docs',
      'GET /docs/openapi.json',
      'GET /docs/scalar.js',
      'GET /openapi.json',
      'GET /pictures/:name',
      'GET /pictures/:name/:size',
    ];
    const served = [...operations.values()].map(({ method, url }) => `${method} ${url}`);
    expect(registered).toEqual([...served, ...outside].sort());
    expect(outside.every((route) => route.slice('GET '.length).replace(/:.+/, '*') in document['x-outside'])).toBe(
      true,
    );
  });

  it('match the routes in Fastify', () => {
    const server = gateway.app.getHttpAdapter().getInstance();
    for (const route of registered) {
      const [method = '', url = ''] = route.split(' ');
      expect(server.hasRoute({ method, url })).toBe(true);
    }
    const lines =
      server
        .printRoutes({ commonPrefix: false, includeHooks: false })
        .match(/\((?:GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS)[^)]*\)/g) ?? [];
    const methods = lines.flatMap((line) => line.slice(1, -1).split(', '));
    expect(methods.filter((method) => method !== 'HEAD')).toHaveLength(registered.length);
    const readable = registered.filter((route) => route.startsWith('GET '));
    expect(methods.filter((method) => method === 'HEAD')).toHaveLength(readable.length);
  });

  it('deny by default: all operations need a role, except the public ones', () => {
    const open = [...operations.values()]
      .filter(({ authentication }) => authentication !== 'required')
      .map(({ id }) => id)
      .sort();
    expect(open).toEqual([
      'getChannel',
      'getLiveness',
      'getLogin',
      'getLoginCodeStatus',
      'getPrices',
      'getRaffle',
      'getRaffleList',
      'getRaffleProof',
      'getRaffleWinners',
      'getReadiness',
      'getReminderOffer',
      'getSale',
      'getSaleDescription',
      'getSaleLine',
      'getSaleStock',
      'getStaffLoginStatus',
      'getStopPage',
      'getTime',
      'issueForPartner',
      'listPaymentProviders',
      'listSales',
      'logInStaffWithCode',
      'logInStaffWithLink',
      'logInWithCode',
      'logInWithLink',
      'logOutStaff',
      'loginDeveloper',
      'preOrderForPartner',
      'queryForPartner',
      'receivePartnerCall',
      'receivePaymentCallback',
      'refundForPartner',
      'requestLoginCode',
      'requestStaffLoginCode',
      'stopReminder',
      'streamProbe',
      'usePaymentPage',
    ]);
  });

  it('let each role use its own operations, and refuse all others to it and to callers without a token', async () => {
    const { bearer } = await import('../testing/gateway-fixture.js');
    const allowed: Promise<void>[] = [];
    for (const { id, method, path, roles, authentication } of operations.values()) {
      if (authentication !== 'required') continue;
      const url = path.replaceAll(/\{\w+\}/g, 'x');
      const anonymous = await gateway.app.inject({ method, url });
      expect([id, anonymous.statusCode, anonymous.json().code]).toEqual([id, 401, 'UNAUTHENTICATED']);
      const others = allRoles.filter((role) => !roles.includes(role));
      const stranger = await gateway.app.inject({ method, url, headers: bearer('someone', ...others) });
      expect([id, stranger.statusCode, stranger.json().code]).toEqual([id, 403, 'FORBIDDEN']);
      // Event streams do not end.
      for (const role of id === 'streamReservation' ? [] : roles)
        allowed.push(
          gateway.app
            .inject({ method, url, headers: bearer('someone', role) })
            .then((own) => expect([id, role, own.statusCode]).not.toEqual([id, role, 403])),
        );
    }
    await Promise.all(allowed);
  });

  it('let the support read sales and orders, explain them, and refund and cancel single orders', () => {
    const served = [...operations.values()].filter(({ roles }) => roles.includes('support'));
    expect(served.map(({ id }) => id).sort()).toEqual([
      'answerBuyerWithdrawal',
      'cancelBuyersOrder',
      'countSoldItems',
      'endLogins',
      'explainReservation',
      'getAdminRaffle',
      'getAdminSale',
      'getBlockedAccount',
      'getHealth',
      'getHouseholdReview',
      'getMe',
      'getStaffOrder',
      'listAdminSales',
      'listCodeShortages',
      'listConfiguredProviders',
      'listExclusions',
      'listHouseholdReviews',
      'listOrderActs',
      'listOrderMails',
      'listPersonMails',
      'listSaleOrders',
      'listSoldOrders',
      'refundOrder',
      'resetUnpaidReservations',
      'sendMailAgain',
      'settleBuyerWithdrawal',
      'tellPerson',
    ]);
  });

  it('include nothing deprecated, and neither do their fields', async () => {
    expect((await gateway.app.inject('/openapi.json')).body.match(/.{0,80}deprecated.{0,80}/gi)).toBeNull();
  });

  it('are served as /openapi.json with the served operations only', async () => {
    const served = (await gateway.app.inject('/openapi.json')).json();
    const ids = Object.values(served.paths)
      .flatMap((item) => Object.values(item as object).map((node) => String(node.operationId)))
      .sort();
    expect(ids).toEqual([...operations.keys()].sort());
    for (const [path, item] of Object.entries(served.paths)) {
      for (const [method, node] of Object.entries(item as object))
        expect(node).toEqual({ ...document.paths[path]?.[method], 'x-forward': undefined });
    }
    for (const [, ref = ''] of JSON.stringify(served).matchAll(/"\$ref":"#\/components\/([^"]+)"/g)) {
      const [kind = '', name = ''] = ref.split('/');
      expect(served.components[kind][name]).toEqual(document.components[kind]?.[name]);
    }
  });

  it('are shown by a page that loads nothing from another host', async () => {
    const page = await gateway.app.inject('/docs');
    expect(page.headers['content-type']).toContain('text/html');
    const urls = [...page.body.matchAll(/(?:src|href|url|cdn)"?[=:] *"([^"]*)"/g)].map(([, url]) => url);
    expect(new Set(urls)).toEqual(new Set(['/docs/scalar.js', '/docs/openapi.json']));
    // By this policy the browser refuses other hosts, whatever the script does.
    const sources = String(page.headers['content-security-policy'])
      .split('; ')
      .flatMap((directive) => directive.split(' ').slice(1));
    expect(
      sources.filter((source) => !/^('(none|self|unsafe-inline|sha256-[\w+/=]{44})'|data:)$/.test(source)),
    ).toEqual([]);
    const script = await gateway.app.inject('/docs/scalar.js');
    expect(gunzipSync(script.rawPayload).toString()).toContain('createApiReference');
  });
});
