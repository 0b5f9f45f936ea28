import { safeStore } from '../browser/key-store.js';
import { onWake } from '../browser/wake.js';
import type { Client } from '../client.js';
import { isWorthShowing, noLogin, type Result } from '../http/refusal.js';
import { isSame } from '../reserve/attempt.js';
import { totalOf } from '../reserve/total.js';
import { openSale, type SaleSession } from '../session/sale-session.js';
import type { Recipient } from '../types.js';
import { shopCheckoutUrl } from '../order/shop-checkout.js';
import { Addresses } from './addresses.js';
import { IntentStore, type Intent } from './intent.js';
import { withoutStaleRefusal } from './last-attempt.js';
import { missing, redirect, returnHere } from './page-defaults.js';
import { initialView, purchaseView } from './purchase-view.js';
import { ReadyToken } from './ready-token.js';
import { Requests } from './requests.js';
import { stored, type Stored } from './stored.js';
import type { Items, PurchaseAttempt, PurchaseOptions, PurchaseSession, PurchaseState, PurchaseView } from './types.js';
import { Unfinished } from './unfinished.js';
import { UnpaidWatch } from './unpaid-watch.js';

/** Returns a session that runs the whole purchase while it has subscribers. It reads `options` on each use, so they can change. */
export const openPurchase = (client: Client, saleId: string, options: PurchaseOptions = {}): PurchaseSession =>
  new Purchase(client, saleId, options);

class Purchase implements PurchaseSession {
  view: PurchaseView;
  readonly #sale: SaleSession;
  readonly #requests: Requests;
  readonly #intent: IntentStore;
  readonly #unfinished: Unfinished;
  readonly #unpaid: UnpaidWatch;
  readonly #addresses: Addresses;
  readonly #token: ReadyToken;
  readonly #choice: Stored<{ items: Items }>;
  readonly #subscribers = new Map<object, () => void>();
  #stops: (() => void)[] = [];
  #selection: Items;
  #account: string | null | undefined;
  #attempt: PurchaseAttempt | null = null;
  #refusedAtMs = 0;
  #declined: string | undefined;
  #isSaving = false;
  /** Set by each sign of a login and used once, so that a token that keeps being refused cannot cause a loop. */
  #mayResume = false;
  /** The order to pay for as soon as it has loaded. */
  #resumedOrder: string | undefined;

  constructor(
    private readonly client: Client,
    saleId: string,
    private readonly options: PurchaseOptions,
  ) {
    const { tabStorage } = options;
    const tab = tabStorage ? safeStore(() => tabStorage) : safeStore();
    this.#sale = openSale(client, saleId);
    this.#requests = new Requests(this.#sale, stored(tab, `joined ${saleId}`), options);
    this.#intent = new IntentStore(tab, client.storage, saleId);
    this.#unfinished = new Unfinished(client, saleId);
    this.#unpaid = new UnpaidWatch(client, this.#publish);
    this.#addresses = new Addresses(client, this.#publish);
    this.#token = new ReadyToken(client);
    this.#choice = stored(tab, `choice ${saleId}`);
    this.#selection = this.#choice.get()?.items ?? [];
    this.view = initialView(options.initialSale, this.#selection);
  }

  get state(): PurchaseState {
    return this.view.state;
  }

  readonly choose: PurchaseSession['choose'] = (given) => {
    const items = typeof given === 'string' ? [{ itemId: given, quantity: 1 }] : given;
    if (isSame(items, this.#selection)) return;
    if (this.#selection.length > 0) this.#declinePrice();
    if (this.#intent.current?.items && !this.#intent.current.isQueued) this.#intent.set(null);
    if (this.#attempt?.items && !this.state.isBusy) this.#attempt = null;
    this.#select(items.filter(({ quantity }) => quantity !== 0));
  };

  readonly act: PurchaseSession['act'] = async ({ recipient, code } = {}) => {
    const { state } = this;
    if (state.isBusy || !state.action) return;
    if (state.name === 'price-changed') return this.buy(state.change.items, { maxTotal: state.change.total });
    switch (state.action) {
      case 'choose':
      case 'choose-another':
        this.#attempt = null;
        this.#select([]);
        return this.options.onChoose?.();
      case 'log-in':
        return this.#logIn(this.#intent.current);
      case 'enter-code':
        return this.#enterCode(code ?? missing('act({ code })'));
      case 'enter-address':
        return this.#saveAddress(recipient ?? missing('act({ recipient })'));
      case 'pay':
        return this.checkOut(this.view.toPay!.id);
      case 'retry':
        return state.attempt?.items ? this.buy(state.attempt.items, state.attempt) : this.refresh();
      default:
        return this.buy(state.items);
    }
  };

  readonly cancelPurchase = async (): Promise<void> => {
    const { state, wanted } = this.view;
    if ((state.isBusy && !state.paymentWaitMs) || !state.canCancel) return;
    if ('reservation' in state) return void (await this.cancel(state.reservation.id));
    // Turning down the price of a change keeps the original request in the queue.
    const keepsRequest = state.name === 'price-changed' && !isSame(state.change.items, wanted ?? []);
    this.#declinePrice();
    this.#intent.set(null);
    this.#attempt = null;
    if (wanted && !keepsRequest && state.name !== 'login-needed') await this.leaveQueue();
    else this.#publish();
  };

  readonly buy: PurchaseSession['buy'] = async (items, options = {}) => {
    const { sale, canReserve, state } = this.view;
    if (!sale || state.isBusy) return;
    const { maxTotal = totalOf(sale, items), defersLogin } = options;
    const isGone = sale.items.some(({ id, soldOut }) => soldOut && items.some(({ itemId }) => itemId === id));
    const isQueued = canReserve === 'at-turn' || (isGone && !sale.firstCome);
    const intent = { items, maxTotal, account: this.#account, isQueued };
    if (!this.#account && !intent.isQueued) this.options.onRefused?.(noLogin);
    const needsLogin = !this.#account || !(await this.#order(items, intent));
    if (needsLogin) await (defersLogin && intent.isQueued ? this.#keep(intent) : this.#logIn(intent));
  };

  readonly checkOut = async (orderId: string): Promise<void> => {
    await this.#checkOut(orderId, (intent) => this.#logIn(intent));
  };

  readonly dismissLogin = (): void => {
    this.#intent.dismissLogin();
    this.#publish();
  };

  readonly reserve: SaleSession['reserve'] = (items, options) => {
    const { sale } = this.view;
    const { maxTotal = sale && totalOf(sale, items) } = options ?? {};
    const attempt = { kind: 'reserve', items, maxTotal } as const;
    return this.#try(attempt, () => this.#requests.untilDecided(items, { ...options, maxTotal }));
  };

  readonly leaveQueue: SaleSession['leaveQueue'] = async () => {
    this.#keep(null);
    if (this.#account === null) return { ok: true, value: { result: 'left', reservationId: null } };
    return this.#try({ kind: 'leave' }, this.#sale.leaveQueue);
  };

  readonly pay: SaleSession['pay'] = (orderId, payment) =>
    this.#try({ kind: 'pay', orderId }, () => this.#sale.pay(orderId, payment));

  readonly cancel: SaleSession['cancel'] = (orderId) =>
    this.#try({ kind: 'cancel', orderId }, () => this.#sale.cancel(orderId));

  readonly enterCode: SaleSession['enterCode'] = (code) => this.#sale.enterCode(code);
  readonly stopWanting = (): void => this.#sale.stopWanting();
  readonly recallPlace = (): void => this.#sale.recallPlace();

  readonly refresh = async (): Promise<void> => {
    await Promise.all([this.#sale.refresh(), this.#readAccount(true)]);
  };

  readonly subscribe = (callback: () => void): (() => void) => {
    const subscription = {};
    this.#subscribers.set(subscription, callback);
    if (this.#subscribers.size === 1) this.#start();
    return () => {
      if (this.#subscribers.delete(subscription) && this.#subscribers.size === 0) this.close();
    };
  };

  readonly close = (): void => {
    this.#subscribers.clear();
    this.#unfinished.stop();
    this.#token.stop();
    for (const stop of this.#stops.splice(0)) stop();
  };

  #start(): void {
    const wake = (): void => {
      this.#unpaid.expire();
      this.#unfinished.search(this.#sale.refresh);
    };
    this.#stops = [this.#sale.subscribe(this.#see), onWake(wake)];
    wake();
    void this.#readAccount(true);
  }

  readonly #see = (): void => {
    const { view } = this.#sale;
    // A shop's login can change without notice, so each poll checks it.
    if (view.sale !== this.view.sale) void this.#readAccount(false);
    this.#attempt &&= withoutStaleRefusal(this.#attempt, this.view, view, this.#refusedAtMs);
    this.#unfinished.see(view, !!this.#account);
    this.#unpaid.see(view);
    this.#publish();
    this.#requests.see();
    // The sale session is in the middle of a change, and must finish it before the next request.
    if (this.#mayResume || this.#resumedOrder) void Promise.resolve().then(() => this.#resume());
  };

  readonly #publish = (): void => {
    const { view } = this.#sale;
    const { initialSale, returnedOrder = null, hasEntry, onCheckout } = this.options;
    if (view.phase === 'loading') this.view = initialView(initialSale, this.#selection, view);
    else {
      const nowMs = this.client.clock.now();
      this.view = purchaseView(view, {
        nowMs,
        account: this.#account,
        selection: this.#selection,
        intent: this.#intent.current,
        attempt: this.#attempt,
        isSaving: this.#isSaving,
        declined: this.#declined,
        unpaid: this.#unpaid.counts,
        returnedOrder,
        beforeLogout: this.#account ? null : (this.#unfinished.beforeLogout(nowMs) ?? (hasEntry ? 'request' : null)),
        hasOwnCheckout: !!onCheckout,
        addressOf: (order) => (onCheckout ? 'settled' : this.#addresses.statusOf(order)),
      });
    }
    if (this.#subscribers.size > 0) this.#token.see(view, this.#account);
    for (const callback of this.#subscribers.values()) callback();
  };

  #select(items: Items): void {
    this.#selection = items;
    this.#choice.set(items.length > 0 ? { items } : null);
    this.#publish();
  }

  #declinePrice(): void {
    this.#declined = this.view.reservations.find(({ priceChanged }) => priceChanged)?.id;
  }

  /** Records an attempt and its refusal. The session stays open until it is done, even if the page unsubscribes. */
  async #try<T>(attempt: PurchaseAttempt, send: () => Promise<Result<T>>): Promise<Result<T>> {
    const release = this.subscribe(() => {});
    this.#attempt = attempt;
    this.#isSaving = attempt.kind === 'address' || attempt.kind === 'code';
    if (this.#isSaving) this.#publish();
    try {
      const result = await send();
      const isLatest = this.#attempt === attempt || this.#attempt?.kind === 'code';
      if (!result.ok && isWorthShowing(result) && isLatest) {
        this.#attempt = { ...attempt, refusal: result };
        this.#refusedAtMs = this.client.clock.now();
      }
      return result;
    } finally {
      this.#isSaving = false;
      this.#publish();
      release();
    }
  }

  /** @returns false if the gateway wants a login first */
  async #order(items: Items, { maxTotal }: Intent): Promise<boolean> {
    if (this.#intent.current) this.#intent.set(null);
    const result = await this.#try({ kind: 'reserve', items, maxTotal }, () => this.#requests.submit(items, maxTotal));
    return result.ok || result.code !== 'UNAUTHENTICATED';
  }

  async #checkOut(orderId: string, onExpired: (intent: Intent) => unknown): Promise<void> {
    const { onCheckout, payment = returnHere, onRedirect = redirect } = this.options;
    const account = this.#account;
    const order = this.view.reservations.find(({ id }) => id === orderId);
    const pay = async (): Promise<void> => {
      const { sale } = this.view;
      if (sale?.payment === 'shop') {
        const url = shopCheckoutUrl(sale, orderId);
        return url ? onRedirect(url) : undefined;
      }
      const result = await this.pay(orderId, payment(orderId));
      if (result.ok) onRedirect(result.value.redirectUrl);
      else if (result.code === 'UNAUTHENTICATED') await onExpired({ orderId, account });
      else if (order && result.reason === 'address-needed-to-pay') this.#addresses.askAgain(order);
    };
    return order && onCheckout ? onCheckout(order, () => void pay()) : pay();
  }

  async #enterCode(code: string): Promise<void> {
    const refused = this.#attempt!;
    const result = await this.#try({ ...refused, kind: 'code' }, () => this.#sale.enterCode(code.trim()));
    if (result.ok) await this.buy(refused.items!, refused);
  }

  async #saveAddress(recipient: Recipient): Promise<void> {
    const { state } = this;
    if (!('reservation' in state)) return;
    const { reservation, sale } = state;
    const attempt = { kind: 'address', orderId: reservation.id } as const;
    const result = await this.#try(attempt, () => this.#addresses.save(reservation, recipient, sale!));
    if (!result.ok && result.code === 'UNAUTHENTICATED') await this.#logIn(null);
  }

  #keep(intent: Intent | null): void {
    this.#intent.set(intent);
    this.#publish();
  }

  async #logIn(intent: Intent | null): Promise<void> {
    this.#keep(intent && { ...intent, isPrompted: true });
    const login = (this.options.onLogin ?? missing('the option onLogin'))();
    // A login that the buyer abandons may reject. The state then simply offers it again.
    await (login instanceof Promise ? login.then(this.refresh, () => {}) : this.#readAccount(false));
  }

  /** @param isRefresh whether the sale session is reloading anyway. The same account may then have a new token */
  async #readAccount(isRefresh: boolean): Promise<void> {
    const account = await this.client.account();
    const hasChanged = account !== this.#account;
    if (!hasChanged && !isRefresh) return;
    if (hasChanged && this.#account !== undefined) {
      this.#attempt = null;
      if (!isRefresh) void this.#sale.refresh();
    }
    this.#account = account;
    this.#mayResume = account !== null;
    this.#publish();
    await this.#resume();
  }

  /** Continues what was waiting for the login. It never opens the login again by itself. */
  async #resume(): Promise<void> {
    const { phase, toPay, reservations } = this.#sale.view;
    const account = this.#account;
    if (!account || phase === 'loading' || this.#subscribers.size === 0) return;
    if (this.#mayResume) {
      this.#mayResume = false;
      if (this.options.isOwnLogin?.() === false) return this.#abandonIntent();
      const intent = this.#intent.take(account);
      this.#resumedOrder = intent?.orderId ?? this.#resumedOrder;
      if (!intent?.items || phase === 'ended') this.#publish();
      else if (!(await this.#order(intent.items, intent))) this.#keep(intent);
    }
    const orderId = this.#resumedOrder;
    if (!reservations.some(({ id }) => id === orderId)) return;
    this.#resumedOrder = undefined;
    if (toPay && toPay.id === orderId) await this.#checkOut(toPay.id, (intent) => this.#keep(intent));
  }

  /** Whoever logged in in another tab has not asked for these items, so they are only selected. */
  #abandonIntent(): void {
    const { items, isQueued } = this.#intent.current ?? {};
    this.#intent.abandon();
    this.#select(items && isQueued && this.#selection.length === 0 ? items : this.#selection);
  }
}
