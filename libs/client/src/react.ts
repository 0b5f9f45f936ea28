import { useEffect, useMemo, useSyncExternalStore } from 'react';
import type { Client } from './client.js';
import { perClient } from './per-client.js';
import { openPurchase } from './purchase/purchase-session.js';
import { initialView } from './purchase/purchase-view.js';
import type { PurchaseOptions, PurchaseSession, PurchaseView } from './purchase/types.js';

type Methods = Omit<PurchaseSession, 'view' | 'state' | 'subscribe' | 'close'>;

export type UsedSale = PurchaseView & Methods;

/** How long a session outlives its last component, so that a remount or StrictMode does not load everything again. */
const lingerMs = 1_000;

const sessionsOf = perClient(() => new Map<string, { session: PurchaseSession; options: PurchaseOptions }>());

/**
 * Returns the view and the methods of a sale's purchase session. All components with the same client and sale share one session, and
 * their options are merged. On a server it renders `initialSale`, without sending or keeping anything.
 */
export function useSale(client: Client, saleId: string, options: PurchaseOptions = {}): UsedSale {
  const store = useMemo(() => storeOf(client, saleId, options), [client, saleId]);
  const initial = useMemo(() => initialView(options.initialSale), [options.initialSale]);
  useEffect(() => store.configure(options));
  const view = useSyncExternalStore(store.subscribe, store.view, () => initial);
  // Another component may have opened the session without the initial sale.
  const shown = !view.sale && !view.outdated && initial.sale ? initial : view;
  return useMemo(() => ({ ...shown, ...store.methods }), [shown, store]);
}

interface Store {
  view: () => PurchaseView;
  subscribe: PurchaseSession['subscribe'];
  configure: (options: PurchaseOptions) => void;
  methods: Methods;
}

/** Opens the session on first use, which never comes on a server. */
function storeOf(client: Client, saleId: string, firstOptions: PurchaseOptions): Store {
  const shared = (): { session: PurchaseSession; options: PurchaseOptions } => {
    const sessions = sessionsOf(client);
    if (!sessions.has(saleId)) {
      const options = { ...firstOptions };
      sessions.set(saleId, { session: openPurchase(client, saleId, options), options });
    }
    return sessions.get(saleId)!;
  };
  return {
    view: () => shared().session.view,
    subscribe: (callback) => {
      let isMounted = true;
      const unsubscribe = shared().session.subscribe(() => isMounted && callback());
      return () => {
        isMounted = false;
        setTimeout(unsubscribe, lingerMs);
      };
    },
    configure: (options) => {
      const given = Object.entries(options).filter(([, value]) => value !== undefined);
      Object.assign(shared().options, Object.fromEntries(given));
    },
    methods: methodsOf(() => shared().session),
  };
}

const methodsOf = (session: () => PurchaseSession): Methods => ({
  choose: (items) => session().choose(items),
  act: (input) => session().act(input),
  cancelPurchase: () => session().cancelPurchase(),
  buy: (items, options) => session().buy(items, options),
  checkOut: (orderId) => session().checkOut(orderId),
  dismissLogin: () => session().dismissLogin(),
  reserve: (items, options) => session().reserve(items, options),
  leaveQueue: () => session().leaveQueue(),
  stopWanting: () => session().stopWanting(),
  recallPlace: () => session().recallPlace(),
  enterCode: (code) => session().enterCode(code),
  pay: (orderId, payment) => session().pay(orderId, payment),
  cancel: (orderId) => session().cancel(orderId),
  refresh: () => session().refresh(),
});
