import type { Phone } from './phone.js';
import { find, type Control, type Input, type Screen } from './screen.js';
import type { Shop, sizes } from './shop.js';

/** What a buyer has done or seen. */
export type Moment =
  | 'arrival'
  | 'size'
  | 'buy'
  | 'email'
  | 'login'
  | 'request'
  | 'sleep'
  | 'opening'
  | 'reservation'
  | 'address'
  | 'pay'
  | 'paid';

/** An input on the page, or something that the buyer does with the browser. */
export type Move = { moment?: Moment | undefined } & ({ input: Input } | { does: string; run: () => Promise<void> });

export const words = {
  pay: /^(Order and pay|Pay) €/,
  buy: /^(Buy|Join the queue|Change to)/,
  logIn: /^Log in$/,
  promise: /^You're in the queue/m,
  reserved: /^(Reserved for you|You got it!)/m,
  paid: /^Order confirmed/m,
  failure:
    /No connection|You're offline|shop is busy|very busy|n't reach the|temporarily unavailable|couldn't log you in|couldn't save/,
};

const address = { Country: 'DE', 'Full name': 'Ann Lund', Street: 'Weg 1', 'Postal code': '10115', City: 'Berlin' };

const tap = (control: Control | undefined, moment?: Moment): Move | undefined => control && { input: control, moment };
const type = (field: Control, text: string, moment?: Moment): Move => ({ input: { ...field, text }, moment });

/** Wants one pair of shoes, and believes what the page says. */
export class Buyer {
  size: (typeof sizes)[number] = '42';
  readonly past = new Set<Moment>(['arrival']);
  /** The page has promised to reserve, so the buyer does not press again. */
  private isPromised = false;
  private readonly openedLinks = new Set<string>();

  constructor(
    private readonly phone: Phone,
    private readonly shop: Shop,
  ) {}

  /** Undefined: the buyer waits. */
  async nextMove(screen: Screen): Promise<Move | undefined> {
    this.read(screen);
    if (this.hasNoPage(screen)) return this.openLink();
    if (this.isAtProvider(screen)) return this.atProvider(screen);
    if (isLogin(screen)) return this.logIn(screen);
    const logIn = find(screen, 'button', words.logIn);
    const wantsLogin = this.shop.setting.logsInFirst || this.past.has('buy');
    if (logIn && wantsLogin) return tap(logIn, this.shop.setting.page === 'element' ? 'login' : undefined);
    if (this.past.has('paid')) return undefined;
    if (this.past.has('reservation')) return this.pay(screen);
    return screen.url.includes('#/orders') ? this.openLink() : this.reserve(screen);
  }

  /** The browser's error page, or a page that stays blank because its first script has not arrived. No page can help that. */
  hasNoPage({ url, text, loadedAtMs }: Screen): boolean {
    const { scriptLostAtMs } = this.phone.network;
    const staysBlank = text === '' && scriptLostAtMs > loadedAtMs && Date.now() - scriptLostAtMs > 3_000;
    return staysBlank || !url.startsWith('http');
  }

  isAtProvider({ url }: Screen): boolean {
    return new URL(url).origin !== new URL(this.shop.link).origin;
  }

  private read(screen: Screen): void {
    if (Date.now() > this.shop.opensAtMs) this.past.add('opening');
    if (words.reserved.test(screen.text)) this.past.add('reservation');
    if (words.promise.test(screen.text) && this.size === '42') {
      this.past.add('request');
      this.isPromised = true;
    }
    if (this.size === '42' && find(screen, 'radio', /^42, Sold out/) && !this.past.has('reservation')) {
      this.size = '43';
      this.isPromised = false;
    }
  }

  private openLink(): Move | undefined {
    const { phone, shop } = this;
    const run = (): Promise<void> => phone.open(shop.link);
    return phone.isOnline ? { does: "opens the sale's link again", run } : undefined;
  }

  private reserve(screen: Screen): Move | undefined {
    if (this.isPromised) return undefined;
    const size = find(screen, 'radio', new RegExp(`^${this.size}`));
    if (size?.value !== 'checked') return tap(size, 'size');
    const buy = find(screen, 'button', words.buy);
    return buy && { input: { ...buy, taps: this.shop.setting.taps }, moment: 'buy' };
  }

  private pay(screen: Screen): Move | undefined {
    for (const [label, text] of Object.entries(address)) {
      const field = find(screen, 'field', new RegExp(`^${label}`));
      if (field && field.value !== text) return type(field, text, label === 'City' ? 'address' : undefined);
    }
    return tap(find(screen, 'button', words.pay), 'pay');
  }

  /** The provider's page is not under test, so the buyer uses it only online. */
  private atProvider(screen: Screen): Move | undefined {
    if (!this.phone.isOnline) return undefined;
    return tap(find(screen, 'button', /^Pay$/), 'paid') ?? tap(find(screen, 'link', /^Back to the shop/));
  }

  private async logIn(screen: Screen): Promise<Move | undefined> {
    const { account, hasMail } = this.shop;
    const button = (name: RegExp, moment?: Moment): Move | undefined => tap(find(screen, 'button', name), moment);
    const code = find(screen, 'field', /^Login code/);
    if (code) return this.useMail(screen, code);
    const field = find(screen, 'field', hasMail ? /^Email address/ : /^Your name/);
    if (field && field.value !== account) return type(field, account);
    return (
      button(/^Send code/, 'email') ?? button(/^(Log in by email|Continue|Try again)$/) ?? button(words.logIn, 'login')
    );
  }

  private async useMail(screen: Screen, field: Control): Promise<Move | undefined> {
    const { code, link } = await this.shop.loginMail();
    if (link && (this.shop.setting.login === 'link' || !code) && !this.openedLinks.has(link)) {
      const run = (): Promise<void> => {
        this.openedLinks.add(link);
        return this.phone.openTab(link, true);
      };
      return { does: "opens the mail's link in a new tab", run };
    }
    const logIn = find(screen, 'button', words.logIn);
    if (code && logIn && field.value !== code) return type(field, code, 'login');
    if (/This code is (incorrect|no longer valid)/.test(screen.text))
      return tap(find(screen, 'button', /^Send a new code/));
    return code && words.failure.test(screen.text) ? tap(logIn) : undefined;
  }
}

/** Whether the screen has a login form, or is the page of a login link. */
export const isLogin = (screen: Screen): boolean =>
  screen.url.includes('#login=') ||
  screen.text.includes("We couldn't log you in") ||
  !!find(screen, 'field', /^(Your name|Email address|Login code)/);
