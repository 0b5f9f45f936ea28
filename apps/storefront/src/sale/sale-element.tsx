import { buyerLanguage, type Client } from '@floodgate/client';
import { LanguageContext, SaleContext } from '@floodgate/pages';
import { render, type ComponentType, type JSX } from 'preact';
import { loginStoreOf, type Logins } from '../login/logins.js';
import type { TokenSource } from '../login/shop-login.js';
import { showShopLook } from '../look/shop-look.js';
import { styles } from '../look/styles.js';
import { ShownProductContext } from './product/shown-product.js';
import { SalePanel } from './sale-panel.js';
import type { SaleSteps } from './sale-steps.js';

/** As in index.html. */
const tooOld =
  'This browser is too old for this shop. Update it (iOS 16.4 or later), or use another device. · Bitte aktualisieren Sie Ihren Browser (ab iOS 16.4). · 浏览器版本过低，请升级（iOS 16.4 及以上）。';

export interface ActivityProps {
  client: Client;
  activityId: string;
  /** Null until a session is chosen. */
  saleId: string | null;
  onChoose: (saleId: string) => void;
}

/** What only a shop's own page needs. */
interface Embedding {
  loginOf: (element: HTMLElement, gateway: string, token: TokenSource | null) => Logins;
  Activity: ComponentType<ActivityProps>;
  /** What the storefront has in its header. */
  Below: ComponentType<{ logins: Logins; saleId: string }>;
}

/**
 * `<floodgate-sale sale="…">`: a sale in any page. Attributes: `sale`, `product`, `lang`, `gateway` (default: the host of the
 * script), and `token-url`, or the property `token`, with `login-url`, for a shop with its own login.
 * `checkout="shop"`: the page takes the payment. It sends an event for each step of a purchase. With `activity`, it follows that
 * activity's sessions, and keeps the one that it shows in `sale`.
 */
class FloodgateSale extends HTMLElement {
  static readonly observedAttributes = [
    'sale',
    'activity',
    'product',
    'lang',
    'gateway',
    'token-url',
    'checkout',
    'data-away-from',
  ];
  static gateway = '';
  static embedding: Embedding | undefined;
  private source: TokenSource | null = null;
  private logins: Logins | null = null;

  /** Returns the buyer's token, or null without a login. */
  set token(source: TokenSource) {
    this.source = source;
    this.logins = null;
    this.draw();
  }

  connectedCallback(): void {
    // A token that the page set before this script ran is an own property, which hides the setter.
    const earlyToken: TokenSource | undefined = this.token;
    Reflect.deleteProperty(this, 'token');
    if (earlyToken) this.token = earlyToken;
    if (!styles) this.textContent = tooOld;
    else if (!this.shadowRoot) this.attachShadow({ mode: 'open' }).adoptedStyleSheets = [styles];
    this.draw();
  }

  disconnectedCallback(): void {
    if (this.shadowRoot) render(null, this.shadowRoot);
  }

  attributeChangedCallback(name: string, before: string | null, now: string | null): void {
    if (name === 'activity' && before && now && before !== now) this.removeAttribute('sale');
    if (name === 'gateway' || name === 'token-url') this.logins = null;
    this.draw();
  }

  /** Waits until the page's script has set all attributes and the token. */
  private draw(): void {
    queueMicrotask(() => this.drawNow());
  }

  private drawNow(): void {
    const language = buyerLanguage([this.closest<HTMLElement>('[lang]')?.lang ?? '', ...navigator.languages]);
    const saleId = this.getAttribute('sale');
    const activityId = this.getAttribute('activity');
    if (!this.isConnected || !this.shadowRoot || !(saleId || activityId)) return;
    const logins = (this.logins ??= this.chooseLogin());
    const Activity = FloodgateSale.embedding?.Activity;
    render(
      <LanguageContext.Provider value={language}>
        <div lang={language}>
          {activityId && Activity && (
            <Activity
              key={activityId}
              client={logins.client}
              activityId={activityId}
              saleId={saleId}
              onChoose={this.showSession}
            />
          )}
          {saleId && this.saleOf(saleId, logins)}
        </div>
      </LanguageContext.Provider>,
      this.shadowRoot,
    );
  }

  private saleOf(saleId: string, logins: Logins): JSX.Element {
    const Below = FloodgateSale.embedding?.Below;
    const shown = { productId: this.getAttribute('product'), saleUrl: this.getAttribute('data-link'), open: this.open };
    return (
      <SaleContext.Provider value={saleId}>
        <ShownProductContext.Provider value={shown}>
          <SalePanel
            key={saleId}
            saleId={saleId}
            logins={logins}
            emit={this.emit}
            isPaidInShop={this.getAttribute('checkout') === 'shop'}
            awayFrom={this.getAttribute('data-away-from')}
          />
        </ShownProductContext.Provider>
        {Below && <Below logins={logins} saleId={saleId} />}
      </SaleContext.Provider>
    );
  }

  private chooseLogin(): Logins {
    const gateway = this.getAttribute('gateway') ?? FloodgateSale.gateway;
    return FloodgateSale.embedding?.loginOf(this, gateway, this.source) ?? loginStoreOf(gateway);
  }

  private readonly showSession = (saleId: string): void => {
    // A product belongs to one session.
    if (this.getAttribute('sale') && this.getAttribute('product')) this.open(null);
    this.setAttribute('sale', saleId);
  };

  private readonly open = (product: string | null): void => {
    if (product) this.setAttribute('product', product);
    else this.removeAttribute('product');
    this.emit('browsed', { product });
  };

  private readonly emit = <Step extends keyof SaleSteps>(step: Step, detail: SaleSteps[Step]): void => {
    if (step === 'shown') showShopLook(this, (detail as SaleSteps['shown']).shop);
    this.dispatchEvent(new CustomEvent(`floodgate-${step}`, { detail, bubbles: true, composed: true }));
  };
}

/**
 * Starts the elements of the page.
 * @param gateway the gateway of elements without the attribute; empty: the host of the page
 */
export function defineSaleElement(gateway: string, embedding?: Embedding): void {
  FloodgateSale.embedding = embedding;
  FloodgateSale.gateway = gateway;
  customElements.define('floodgate-sale', FloodgateSale);
}
