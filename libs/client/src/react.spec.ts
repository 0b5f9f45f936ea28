import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { createElement, StrictMode, type ReactNode } from 'react';
import { getSale, type Client, type PurchaseOptions, type Sale } from './index.js';
import { useSale, type UsedSale } from './react.js';
import { PurchaseScene, seconds } from './testing/purchase-scene.js';

const { flushSync } = jest.requireActual<{ flushSync: (work: () => void) => void }>('react-dom');
const { createRoot } = jest.requireActual<{ createRoot: (node: object) => { render(node: ReactNode): void } }>(
  'react-dom/client',
);
const { renderToString } = jest.requireActual<{ renderToString: (node: ReactNode) => string }>('react-dom/server');

// The components render no elements, so React needs only this much of a browser.
Object.assign(globalThis, { window: { HTMLIFrameElement: EventTarget } });
const container = () => ({ nodeType: 1, tagName: 'DIV', ownerDocument: null, addEventListener: () => {} });

beforeEach(() => {
  jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] });
  jest.spyOn(Math, 'random').mockReturnValue(0.5);
});
afterEach(() => void jest.useRealTimers().restoreAllMocks());

function page(account: string | null, options?: PurchaseOptions) {
  const scene = Object.assign(new PurchaseScene(), { account });
  const client = scene.newClient();
  const root = createRoot(container());
  const seen: UsedSale[] = [];
  function Part({ at }: { at: number }): null {
    seen[at] = useSale(client, 'S1', at === 1 ? options : {});
    return null;
  }
  const show = (count: number, isStrict = true): void => {
    const parts = Array.from({ length: count }, (_, at) => createElement(Part, { key: at, at }));
    flushSync(() => root.render(isStrict ? createElement(StrictMode, null, parts) : parts));
  };
  return { scene, seen, show };
}

it('eight components in StrictMode make as many requests as one, even if they remount, and none once they are gone', async () => {
  const [one, eight] = [page('Ann'), page('Ann')];
  one.show(1, false);
  eight.show(8);
  await seconds(5);
  eight.show(0);
  eight.show(8);
  for (const { seen } of [one, eight]) {
    seen[0]!.choose('42');
    void seen.at(-1)!.act();
  }
  await seconds(10);
  expect(eight.seen.map(({ state }) => state.name)).toEqual(Array(8).fill('to-pay'));
  expect(eight.scene.sent.map(({ path }) => path)).toEqual(one.scene.sent.map(({ path }) => path));
  eight.show(0);
  await seconds(2);
  eight.scene.sent.length = 0;
  await seconds(60);
  expect(eight.scene.sent).toEqual([]);
});

it("a guest's request survives a login on another route, which any component may provide", async () => {
  const { scene, seen, show } = page(null, { onLogin: (): void => show(0) });
  show(2);
  await seconds(1);
  seen[0]!.choose('47');
  await seen[0]!.act();
  await seconds(30);
  scene.account = 'Ann';
  show(1);
  await seconds(5);
  expect(seen[0]!.toPay?.items).toEqual([{ itemId: '47', quantity: 1 }]);
});

it('a server renders each initial sale without a request', async () => {
  const { value: sale } = (await getSale(new PurchaseScene().newClient(), 'S1')) as { value: Sale };
  const scene = new PurchaseScene();
  function Drop({ client, initialSale }: { client: Client; initialSale: Sale }): string {
    const { state } = useSale(client, 'S1', { initialSale });
    return `${state.name} ${state.action} ${state.isBusy}`;
  }
  const client = scene.newClient();
  const pages = (['ARMED', 'OPEN'] as const).map((state) =>
    renderToString(createElement(Drop, { client, initialSale: { ...sale, state } })),
  );
  await seconds(5);
  expect([pages, scene.sent]).toEqual([['upcoming choose true', 'open choose true'], []]);
});
