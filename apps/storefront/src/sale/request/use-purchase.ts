import {
  openPurchase,
  type PurchaseOptions,
  type PurchaseSession,
  type PurchaseState,
  type PurchaseView,
} from '@floodgate/client';
import { tabStorage, useStoredState } from '@floodgate/pages';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { openProvider, paymentRequest } from '../../checkout/open-provider.js';
import { forgetReturn, returnedOrder, returnsToEntry } from '../../checkout/returned-order.js';
import { isOwnLogin, isShopLogin, type Logins } from '../../login/logins.js';
import { payWhenShown } from '../../recipient/before-paying.js';
import { useWords } from '../../texts/words.js';
import { beginSteps, type EmitStep } from '../sale-steps.js';
import { entryOptionsFor } from './entry-options.js';

export interface PurchaseProps {
  saleId: string;
  logins: Logins;
  emit: EmitStep;
  /** The shop's page takes the payment: it hears `floodgate-ordered`. */
  isPaidInShop: boolean;
}

export interface Purchase {
  session: PurchaseSession;
  view: PurchaseView;
  state: PurchaseState;
  /** The ID of the reservation that the buyer has just made. */
  newest: string | null;
  /** The quantity that is picked on the page of a single product. It survives a reload and a login. */
  quantity: number;
  setQuantity: (quantity: number) => void;
  isPaidInShop: boolean;
  /** The provider's URL, if the frame around the element has not let the page open it. */
  blockedUrl: string | null;
}

/** Connects the client's purchase session to this page's login, address form and events. */
export function usePurchase({ saleId, logins, emit, isPaidInShop }: PurchaseProps): Purchase {
  const { client } = logins;
  const { language } = useWords();
  const [newest, setNewest] = useState<string | null>(null);
  const [blockedUrl, setBlockedUrl] = useState<string | null>(null);
  const [options] = useState<PurchaseOptions>({ tabStorage });
  Object.assign(options, {
    entryOptions: (items) => entryOptionsFor(items, session.view),
    returnedOrder: returnedOrder(saleId),
    hasEntry: returnsToEntry(saleId),
    isOwnLogin: () => isOwnLogin(logins),
    // The storefront's own dialog opens for `state.afterLogin`.
    onLogin: () => isShopLogin(logins) && logins.ask(),
    onCheckout: (order, pay) => (isPaidInShop ? emit('ordered', order) : payWhenShown(order.id, pay)),
    payment: (orderId) => paymentRequest(orderId, client.url, language),
    onRedirect: (url) => openProvider(url, language, setBlockedUrl),
    onRefused: (refusal) => (refusal.code !== 'UNAUTHENTICATED' || isShopLogin(logins)) && emit('refused', refusal),
    onReserved: (reservationId) => {
      beginSteps(reservationId);
      setNewest(reservationId);
      emit('reserved', { reservationId });
    },
  } satisfies PurchaseOptions);
  const session = useMemo(() => openPurchase(client, saleId, options), [client, saleId]);
  const [, setView] = useState(session.view);
  useEffect(() => session.subscribe(() => setView(session.view)), [session]);
  useEffect(() => logins.subscribe(() => void session.refresh()), [session]);
  const { view, state } = session;
  useEffect(() => {
    if (state.account) forgetReturn();
  }, [state.account]);
  // The link in a login email selects the quantity too.
  const [quantity, setQuantity] = useStoredState(`floodgate quantity ${saleId}`, state.selection[0]?.quantity ?? 1);
  return { session, view, state, newest, quantity, setQuantity, isPaidInShop, blockedUrl };
}
