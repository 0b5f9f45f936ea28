import type { KeyStore } from '../browser/key-store.js';
import type { Money } from '../types.js';
import { stored, type Stored } from './stored.js';
import type { Items } from './types.js';

/** After this long, a guest has probably forgotten the click. */
const forgottenMs = 15 * 60_000;

/** What the buyer tried to do without a valid login: order `items`, or pay for `orderId`. */
export interface Intent {
  items?: Items;
  maxTotal?: Money | null | undefined;
  orderId?: string;
  /** The account whose login had expired. Nobody else may continue. */
  account?: string | null | undefined;
  /** A request for the queue stays on the page until the guest cancels it. */
  isQueued?: boolean;
  /** Whether the login has been opened for it. */
  isPrompted?: boolean;
}

/** Keeps an intent until the login. Other tabs can take over a request, because the link in a login email opens a new one. */
export class IntentStore {
  current: Intent | null;
  readonly #inTab: Stored<Intent>;
  readonly #onDevice: Stored<Intent & { atMs: number }>;

  constructor(tab: KeyStore, device: KeyStore, saleId: string) {
    this.#inTab = stored(tab, `intent ${saleId}`);
    this.#onDevice = stored(device, `guest press ${saleId}`);
    this.current = this.#inTab.get();
  }

  set(intent: Intent | null): void {
    this.#setInTab(intent);
    this.#onDevice.set(intent?.items && intent.isPrompted ? { ...intent, atMs: Date.now() } : null);
  }

  dismissLogin(): void {
    this.set(this.current?.isQueued ? { ...this.current, isPrompted: false } : null);
  }

  /** Leaves the intent to the tab in which the login happened. */
  abandon(): void {
    this.#setInTab(null);
  }

  /** Removes the intent, and returns it if this account should continue it. */
  take(account: string): Intent | null {
    const shared = this.#onDevice.get();
    const recent = shared && Date.now() - shared.atMs < forgottenMs ? shared : null;
    const intent = this.current?.isQueued || this.current?.orderId ? this.current : recent;
    this.set(null);
    return (intent?.account ?? account) === account ? intent : null;
  }

  #setInTab(intent: Intent | null): void {
    this.current = intent;
    this.#inTab.set(intent);
  }
}
