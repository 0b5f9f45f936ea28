import { setTimeout as sleep } from 'node:timers/promises';
import { Buyer, isLogin, words, type Move } from './buyer.js';
import type { Phone } from './phone.js';
import { contradictionIn, onlyOne, showsEffect, Violation } from './rules.js';
import { find, type Screen } from './screen.js';
import type { Shop } from './shop.js';

const ruleMs = 5_000;
/** The parts of a page may follow a change one after the other, but faster than anybody reads. */
const glanceMs = 500;
/** After a tap, a person needs a moment for the next one. */
const reactionMs = 200;

/** A buyer's moves in a shop, and the checks of the rules. Its methods throw a {@link Violation}. */
export class Visit {
  readonly buyer: Buyer;
  /** The buyer may have lost the login, so "Log in" counts as the way to pay. */
  mayNeedLogin: boolean;
  private isOrdered = false;

  constructor(
    readonly phone: Phone,
    readonly shop: Shop,
    readonly note: (line: string) => void,
  ) {
    this.buyer = new Buyer(phone, shop);
    this.mayNeedLogin = shop.setting.storage !== 'usual' && shop.setting.page === 'storefront';
  }

  /** Waits until the buyer has something to do, and does it. @returns false if the buyer has neither done nor learnt anything */
  async move(patienceMs: number): Promise<boolean> {
    const { buyer, phone } = this;
    const known = buyer.past.size;
    const next = await phone.within(patienceMs, async (screen) => {
      await this.checkSentences(screen);
      const move = await buyer.nextMove(screen);
      return buyer.past.size > known || this.isDone(screen) ? 'news' : move;
    });
    if (next && next !== 'news') await this.make(next);
    return next !== null;
  }

  isDone(screen: Screen): boolean {
    return (
      words.paid.test(screen.text) ||
      (this.buyer.past.has('paid') && screen.text.includes('We still need your address'))
    );
  }

  async checkWayToPay(): Promise<void> {
    const { buyer, phone, shop } = this;
    if (!buyer.past.has('buy') || buyer.past.has('paid')) return;
    this.isOrdered ||= onlyOne(await shop.reservations())?.state === 'ORDERED';
    if (!this.isOrdered) return;
    const showsWay = (screen: Screen): unknown =>
      buyer.hasNoPage(screen) ||
      buyer.isAtProvider(screen) ||
      find(screen, 'button', words.pay) ||
      (this.mayNeedLogin && (isLogin(screen) || find(screen, 'button', words.logIn)));
    if (!(await phone.within(ruleMs, showsWay))) throw new Violation('pay', 'the page has no button for it');
  }

  /** A tab that wakes after the payment must not order again. */
  async checkEnd(): Promise<void> {
    const { buyer, phone, shop } = this;
    if (await phone.switchTab(false)) {
      this.note('the buyer looks at the other tab');
      await phone.within(1_500, (screen) => this.checkSentences(screen));
    }
    const order = onlyOne(await shop.reservations());
    const got = `${order?.state}: ${order?.items.map(({ quantity, itemId }) => `${quantity} × ${itemId}`).join()}`;
    const wanted = `PAID: 1 × ${shop.itemOf(buyer.size)}`;
    if (got !== wanted) throw new Violation('end', `the order is ${got}, not ${wanted}`);
  }

  private async make(move: Move): Promise<void> {
    if ('run' in move) {
      this.note(`the buyer ${move.does}`);
      return move.run();
    }
    const { name, text } = move.input;
    const before = await this.phone.give(move.input);
    this.note(`the buyer ${before ? (text === undefined ? 'presses' : 'fills in') : 'cannot reach'} "${name}"`);
    if (!before) return sleep(reactionMs);
    if (move.moment) this.buyer.past.add(move.moment);
    if (text !== undefined) return;
    await sleep(reactionMs);
    if (!(await this.phone.within(ruleMs, (after) => showsEffect(before, after))))
      throw new Violation('press', `"${name}"`);
  }

  private async checkSentences(screen: Screen): Promise<void> {
    const aboutQueue = this.shop.setting.isFirstCome && /.*(queue|waitlist).*/i.exec(screen.text);
    if (aboutQueue) throw new Violation('queue', aboutQueue[0]);
    const contradiction = contradictionIn(screen);
    if (contradiction && !(await this.phone.within(glanceMs, (later) => !contradictionIn(later))))
      throw new Violation('agree', contradiction);
  }
}
