import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { totalOf, type Schemas } from '@floodgate/client';
import type { Route } from 'playwright-core';
import { repositoryRoot } from '../../../tools/local-platform/src/config.js';
import type { FakeGateway } from '../scene-tabs.js';
import { FakeQueue } from '../../../libs/client/src/test-kit/fake-queue.js';
import type { Scene } from './scenes.js';

export const shopUrl = 'http://shop.localhost:5173';

const files = path.join(repositoryRoot(), 'dist/storefront');
const types: Record<string, string> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

/**
 * Answers the requests of a browser with the built storefront and with the data of a scene, so that a test can show any state of a sale
 * without a platform.
 * @param shopPage the page of a shop on another host
 */
export function fake(scene: Scene, shopPage = ''): FakeGateway {
  const login = scene.account && {
    token: tokenOf(scene.account),
    name: scene.account,
    expiresAtMs: Date.now() + 3.6e6,
  };
  return {
    stored: { 'floodgate login ': JSON.stringify(login) },
    answer: (route) => {
      const { origin, pathname } = new URL(route.request().url());
      if (origin === shopUrl) return route.fulfill({ contentType: types['.html']!, body: shopPage });
      return pathname.startsWith('/v1/') ? respond(route, scene, pathname) : serveFile(route, pathname);
    },
  };
}

function serveFile(route: Route, pathname: string): Promise<void> {
  const file = path.join(files, pathname === '/' ? 'index.html' : pathname);
  if (!existsSync(file)) return route.fulfill({ status: 404 });
  return route.fulfill({
    headers: { 'content-type': types[path.extname(file)] ?? 'text/plain', 'access-control-allow-origin': '*' },
    body: readFileSync(file),
  });
}

async function respond(route: Route, scene: Scene, pathname: string): Promise<void> {
  const body = scene.offline?.(pathname) ? undefined : bodyOf(route, scene, pathname.replace('/v1/', ''));
  if (body === undefined) return route.abort('internetdisconnected');
  await route.fulfill({
    status: 'code' in body ? 403 : 200,
    headers: { 'access-control-allow-origin': '*', 'access-control-expose-headers': '*' },
    json: 'code' in body ? { ...body, type: 'urn:floodgate:problem' } : body,
  });
}

function bodyOf(route: Route, scene: Scene, place: string): object | undefined {
  const [name, id, part] = place.split('/');
  if (name === 'time') return { now: new Date().toISOString() };
  if (name === 'login') return scene.login ?? { kind: 'name' };
  if (name === 'dev') return { token: tokenOf('Ann'), expiresAt: new Date(Date.now() + 3.6e6).toISOString() };
  if (name === 'orders' && part === 'payment') return { state: scene.payment ?? 'none' };
  if (name === 'orders' && part === 'recipient') return recipientResponse(route, scene, id!);
  if (name === 'orders') return scene.orders?.find((one) => one.id === id) ?? { code: 'NOT_FOUND' };
  if (name === 'me' && id === 'messages') return route.request().postDataJSON();
  if (name === 'me' && id === 'raffle-entries') return { items: scene.entries ?? [], nextCursor: null };
  if (name === 'me' && id === 'queue-entries')
    return { items: [scene.queue?.entry(scene)].filter((entry) => entry?.state === 'WAITING') };
  if (name === 'me') return { items: scene.orders ?? [], nextCursor: null };
  if (name === 'reservations') return scene.reservations.find((one) => one.id === id) ?? { code: 'NOT_FOUND' };
  if (id === undefined) return { items: scene.sales, nextCursor: null };
  if (part === 'description') return scene.sale;
  if (part === 'payment-providers') return { providers: ['stripe', 'alipay'] };
  if (part === 'stock') return { ...scene.stock, queue: scene.queue?.progress(scene) };
  if (part === 'audience') return scene.enterCode?.(route.request().postDataJSON().code);
  if (part === 'unpaid-reservations') return scene.unpaid;
  if (part === 'queue-entry') return queueResponse(route, scene);
  if (part === 'reminder-offer') return { available: scene.reminder !== undefined };
  if (part === 'reminder') return reminderResponse(route, scene);
  if (part === 'entry-token') return { token: 't', expiresAt: new Date(Date.now() + 3.6e6).toISOString(), line: null };
  if (route.request().method() === 'POST')
    return refusalForPrice(route, scene) ?? scene.reserve(route.request().postDataJSON().items);
  return { items: scene.reservations, nextCursor: null };
}

/** Refuses a request for units that cost more than its buyer accepts. */
export function refusalForPrice(route: Route, { sale }: Scene): object | null {
  const { itemId, items = [{ itemId, quantity: 1 }], maxTotal } = route.request().postDataJSON();
  const total = totalOf(sale, items);
  return total && total.amount > maxTotal?.amount ? { code: 'PRICE_CHANGED', total, maxTotal } : null;
}

function queueResponse(route: Route, scene: Scene): object {
  const request = route.request();
  const claims = request.headers()['authorization']!.split('.')[1]!;
  const { sub } = JSON.parse(Buffer.from(claims, 'base64url').toString());
  return (scene.queue ??= new FakeQueue()).answer(scene, request.method(), sub, request.postDataJSON());
}

function reminderResponse(route: Route, scene: Scene): object {
  const method = route.request().method();
  if (scene.reminder === 'no-address')
    return method === 'PUT' ? { code: 'INVALID_TRANSITION', reason: 'no-address' } : { saleId: 'S1', state: 'none' };
  if (method !== 'GET') scene.reminder = method === 'PUT' ? 'waiting' : 'none';
  return { saleId: 'S1', state: scene.reminder, notifiedBy: scene.remindedBy ?? 'email' };
}

function recipientResponse(route: Route, scene: Scene, orderId: string): Schemas['OrderRecipient'] {
  if (route.request().method() === 'PUT') scene.recipient = route.request().postDataJSON();
  const { recipient: requested = 'none' } = scene.sale;
  return { orderId, asked: requested, mayChange: true, recipient: scene.recipient ?? null };
}

/** The client reads only the account from a token. */
export const tokenOf = (account: string): string =>
  `e30.${Buffer.from(JSON.stringify({ sub: account })).toString('base64url')}.x`;
