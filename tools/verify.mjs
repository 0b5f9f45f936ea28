// Verifies the export of a sale: see `usage`. It is a single file that needs only Node 18 or newer, so that auditors can read it, copy it
// and run it anywhere. docs/operate/audit.md says what it proves, and what not. To prove a raffle, it also needs the packages
// @noble/curves and pkijs, and the root certificate of a time-stamping authority that you trust.
// Exit code 0: verified. 1: not verified, with one line per finding; with --require-proof also: no proven raffle. 2: unreadable.
import { createHash, createHmac, webcrypto, X509Certificate } from 'node:crypto';
import { createReadStream, existsSync, readFileSync, realpathSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

const usage = 'node verify.mjs DIR [--earlier CERTIFICATE] [--with DIR] [--roots PEM] [--chain INFO] [--require-proof]';
// The platform writes the last format. Each of the earlier ones has a subset of its files and fields, so one set of checks reads them all.
const formats = Array.from({ length: 12 }, (_, index) => `floodgate-certificate/${index + 1}`);
const fileNames = ['ledger.ndjson', 'orders.ndjson', 'payments.ndjson'];
const findingsMax = 100;
/** The list of a waiting line closes at most this long before the opening: the highest value of the switch `line.draw-seconds`. */
const lineClosesBeforeMsMax = 3_600_000;
/** The highest `RAFFLE_ROUND_DELAY_SECONDS`. With any delay, a platform could draw again for days, until it likes the result. */
const roundDelaySecondsMax = 3_600;
const soldStates = ['PAID', 'FULFILLED', 'REFUNDING'];
/** The chain of the public beacon drand for new uses: https://docs.drand.love/blog/quicknet-live-on-loe-mainnet */
const quicknet = {
  hash: '52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971',
  public_key:
    '83cf0f2896adee7eb8b5f01fcad3912212c437e0073e911fb90022d3e760183c8c4b450b6a0a6c3ac6a5776a2d1064510d1fec758c921cc22b0e17e63aaf4bcb5ed66304de9cf809bd274ca73bab4af5a6e9c76a4bc09e76eae8991ef5ece45a',
  genesis_time: 1_692_803_367,
  period: 3,
};
const timeOfRound = (chain, round) => (chain.genesis_time + (round - 1) * chain.period) * 1_000;
const isHash = (value) => typeof value === 'string' && /^[0-9a-f]{64}$/.test(value);
const counted = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;
const singular = (file) => file.replace('ies.', 'y.').replace(/((?<=sh|ss)es|s)?\.ndjson/, '');
const sha256 = (text) => createHash('sha256').update(text).digest('hex');

/** Thrown if the export cannot be read, so no verification is possible. */
class Unreadable extends Error {}

/**
 * Verifies the export in `dir`. `earlier` is the file of an older certificate of the same sale. `sessions` are the folders with exports
 * of other sessions of its activity. `roots` are the certificates (X509Certificate) of trusted time-stamping authorities, and `chains`
 * trusted chains of a beacon besides drand's.
 * @returns {Promise<{ findings: string[], certificate: object, fates: object[], draw: string | null, versions:
 * string[], notes: string[], unchecked: string[], isProven: boolean }>} `draw` says what decided the draw of the
 * waiting line, `versions` how many orders have seen each version of the sale, `notes` what the check of a draw or a
 * waitlist relies on, and `unchecked` which of the export's claims about a draw could not be checked. `isProven` says
 * whether the sale is a raffle that is proven
 */
export async function verify(dir, earlier = null, sessions = [], { roots = [], chains = [] } = {}) {
  const findings = [];
  const report = (finding) => void (findings.length < findingsMax && findings.push(finding));
  const certificate = readCertificate(path.join(dir, 'certificate.json'));
  const orders = new Map();
  const payments = new Map();
  const seen = new Set();
  await readLines(dir, certificate, 'orders.ndjson', report, (order) => {
    if (orders.has(order.id)) report(`order ${order.id} is there twice`);
    orders.set(order.id, order);
  });
  await readLines(dir, certificate, 'payments.ndjson', report, (payment) => {
    if (seen.has(payment.id)) report(`payment ${payment.id} is there twice`);
    seen.add(payment.id);
    payments.set(payment.orderId, [...(payments.get(payment.orderId) ?? []), payment]);
  });
  const ledger = new Ledger(certificate, orders, earlier ? readCertificate(earlier) : null, report);
  await readLines(dir, certificate, 'ledger.ndjson', report, (entry) => ledger.add(entry));
  ledger.end();
  const moves = new Map();
  if (certificate.files['moves.ndjson'])
    await readLines(dir, certificate, 'moves.ndjson', report, (move) => {
      if (!orders.get(move.orderId)?.items.some(({ itemId }) => itemId === move.itemId))
        return report(`a move is of ${move.itemId} in order ${move.orderId}, which has no such item`);
      moves.set(move.orderId, [...(moves.get(move.orderId) ?? []), move]);
    });
  for (const order of orders.values())
    checkOrder(order, ledger.operations.get(order.id), moves.get(order.id) ?? [], report);
  for (const [id, own] of moves) checkMoves(orders.get(id), own, ledger.operations.get(id), report);
  checkMoney(certificate, orders, { payments, moves }, report);
  await checkPasses({ dir, certificate, stocked: ledger.stocked }, sessions, report);
  const trusted = { roots, chains: [quicknet, ...chains] };
  const line = new Evaluation(report, trusted);
  const raffle = new Evaluation(report, trusted);
  const ranks = new Ranks(certificate.queue?.adoptedToRank ?? 0, report);
  const { draw, notes } = await checkLine(dir, ledger, line, ranks);
  const exclusions = await Exclusions.read(dir, ledger, report);
  notes.push(...(await checkQueue(dir, ledger, { ranks, exclusions }, report)));
  exclusions.checkOrders(orders.values(), report);
  const ofWaitlist = await checkWaitlist(dir, ledger, report);
  // Who got the units of a raffle is read from the orders and the ledger, so a fault in them is one of the raffle too.
  raffle.isWrong = findings.length > 0;
  const ofRaffle = await checkRaffle(dir, ledger, raffle, exclusions);
  notes.push(...exclusions.notes(), ...ofRaffle, ...ofWaitlist);
  const versions = versionsSeen(certificate, orders);
  const unchecked = [...line.unchecked, ...raffle.unchecked];
  if (ranks.adoptedTo) unchecked.push('the ranks from before an upgrade');
  return { findings, certificate, fates: ledger.fates(), draw, versions, notes, unchecked, isProven: raffle.isProven };
}

const noWitness = 'no witness shows that list, seed and round were fixed before the round was published';

/** Collects what is wrong with one draw, what could not be checked, and what is missing for a proof. */
class Evaluation {
  unchecked = [];
  missing = [];
  isWrong = false;
  isProven = false;

  constructor(report, { roots, chains }) {
    this.roots = roots;
    this.chainOf = (hash) => chains.find((chain) => chain.hash === hash);
    this.report = (finding) => {
      this.isWrong = true;
      report(finding);
    };
  }

  /** Ends the check of a draw. */
  verdict(name) {
    if (this.isWrong) return `${name} is wrong`;
    if (this.missing.length > 0) return `${name} is consistent, but not proven: ${this.missing.join('; ')}`;
    this.isProven = true;
    return `${name} is proven`;
  }
}

/** Replays the ledger. After each entry it checks the hash chain, and the units of the item in its lane. */
class Ledger {
  /** The units of each order. `first` is the number of its first entry, `heldAt` its time, and `endedAt` when units last left it. */
  operations = new Map();
  /** The units that each operation has put in, or taken out. */
  stocked = new Map();
  /** When the sale got its first units. Null: it began without any. */
  armedAt = null;
  #units = new Map();
  #accounts = new Map();
  #returned = new Map();
  #number = 0;

  constructor(certificate, orders, earlier, report) {
    Object.assign(this, { certificate, orders, earlier, report });
    this.hash = sha256(`floodgate ledger 1 ${certificate.saleId}`);
    this.items = new Map(certificate.items.map((item) => [item.itemId, item]));
    this.products = new Map(
      (certificate.policy.limits.products ?? []).flatMap((product) => product.itemIds.map((id) => [id, product])),
    );
    if (certificate.chain.genesis !== this.hash) report('the certificate begins with the chain of another sale');
    if (earlier && earlier.saleId !== certificate.saleId)
      report(`the earlier certificate is of sale ${earlier.saleId}`);
  }

  add(entry) {
    const { number, lane, operationId, itemId, quantity, freeAfter, at } = entry;
    this.#number += 1;
    if (this.#number === 1 && operationId.startsWith('arm:')) this.armedAt = at;
    if (number !== this.#number) this.report(`entry ${number} stands in place ${this.#number} of the ledger`);
    this.hash = sha256(
      `${this.hash}\n${JSON.stringify([number, lane, operationId, itemId, entry.entry, quantity, freeAfter, at])}`,
    );
    if (entry.hash !== this.hash) {
      this.report(`entry ${number} does not fit the chain: it, or one before it, is not what was sealed`);
      this.hash = entry.hash; // Continue with the stated hash, so that each break is reported once.
    }
    if (this.earlier?.chain.entries === this.#number && this.earlier.chain.head !== entry.hash)
      this.report(`entry ${number} is not the one that the earlier certificate ends with`);
    if (!Number.isInteger(quantity) || quantity < 1) return this.report(`entry ${number} is of ${quantity} units`);
    if (!this.items.has(itemId))
      return this.report(`entry ${number} is of item ${itemId}, which the sale does not offer`);
    this.#move(entry);
  }

  #move(entry) {
    const { number, lane, itemId, quantity, freeAfter } = entry;
    const key = `${lane}/${itemId}`;
    const units = this.#units.get(key) ?? { itemId, stock: 0, held: 0, sold: 0, burned: 0 };
    this.#units.set(key, units);
    noteStock(this.stocked, entry);
    if (entry.entry === 'STOCK_IN') units.stock += quantity;
    else if (entry.entry === 'STOCK_OUT') units.stock -= quantity;
    else if (!this.#operate(entry, units)) return;
    const free = units.stock - units.held - units.sold - units.burned;
    if (free < 0)
      this.report(
        `oversold at entry ${number}: ${units.held} held, ${units.sold} sold and ${units.burned} burned of ${units.stock} units of ${itemId} in lane ${lane}`,
      );
    if (free !== freeAfter)
      this.report(`entry ${number} says that ${freeAfter} units of ${itemId} were free after it, it leaves ${free}`);
  }

  /**
   * Applies an entry of an order. Units are held first, may then be sold, all at once, and each may then be released or burned
   * once. Returns false if the entry is not allowed.
   */
  #operate({ number, lane, operationId, itemId, entry, quantity, at }, units) {
    const operation = this.operations.get(operationId) ?? { lane, first: number, heldAt: at, items: new Map() };
    this.operations.set(operationId, operation);
    const before = operation.items.get(itemId);
    const isAllowed = {
      HOLD: !before,
      SELL: before?.fate === 'held' && before.left === quantity,
      RELEASE: before !== undefined && quantity <= before.left,
      BURN: before !== undefined && quantity <= before.left,
    };
    if (!isAllowed[entry] || operation.lane !== lane) {
      this.report(
        `entry ${number}: ${entry} of ${quantity} for ${operationId}, which ${before ? `has ${before.left} ${before.fate}` : 'holds nothing'} of ${itemId}`,
      );
      return false;
    }
    if (entry === 'HOLD') {
      operation.items.set(itemId, { quantity, fate: 'held', left: quantity, burned: 0 });
      units.held += quantity;
    } else {
      units[before.fate] -= quantity;
      if (entry === 'SELL') before.fate = 'sold';
      else {
        before.left = before.left - quantity;
        operation.endedAt = at;
      }
      if (entry === 'BURN') before.burned += quantity;
      if (entry !== 'RELEASE') units[entry === 'SELL' ? 'sold' : 'burned'] += quantity;
    }
    if (entry === 'HOLD' || entry === 'RELEASE') this.#giveToWish(number, operationId, itemId, entry, quantity);
    if (entry === 'HOLD') this.#count(number, operationId, itemId, quantity);
    else if (entry === 'RELEASE' || (entry === 'BURN' && !burnedUnitsCount(this.orders.get(operationId))))
      this.#count(number, operationId, itemId, -quantity);
    return true;
  }

  /** Checks that the order of a waitlist entry (`wishedAt`) got units that other orders had given back. */
  #giveToWish(number, operationId, itemId, entry, quantity) {
    if (entry === 'HOLD' && !this.orders.get(operationId)?.wishedAt) return;
    const returned = (this.#returned.get(itemId) ?? 0) + (entry === 'HOLD' ? -quantity : quantity);
    this.#returned.set(itemId, returned);
    if (returned < 0) this.report(`entry ${number} gives units of ${itemId} to a wish, but none had come back`);
  }

  /** Checks the limits after each entry. An order names its `person` if its account is another spelling of a mailbox. */
  #count(number, operationId, itemId, quantity) {
    const order = this.orders.get(operationId);
    const account = order?.person ?? order?.account;
    if (account === undefined) return;
    const product = this.products.get(itemId);
    for (const [what, limit] of [
      ['', this.certificate.policy.limits.perAccount],
      [itemId, this.items.get(itemId).perAccount],
      ...(product ? [[`the product of ${product.itemIds[0]}`, product.limit]] : []),
    ]) {
      const used = (this.#accounts.get(`${account}/${what}`) ?? 0) + quantity;
      this.#accounts.set(`${account}/${what}`, used);
      if (limit !== null && quantity > 0 && used > limit)
        this.report(
          `limit passed at entry ${number}: an account has ${used} units of ${what || 'the sale'}, ${limit} are allowed`,
        );
    }
  }

  end() {
    const { chain } = this.certificate;
    if (chain.entries !== this.#number || chain.head !== this.hash)
      this.report(
        `the chain ends with entry ${this.#number} (${this.hash}), by the certificate with ${chain.entries} (${chain.head})`,
      );
    if (this.earlier && this.earlier.chain.entries > this.#number)
      this.report(`the earlier certificate knows ${this.earlier.chain.entries} entries`);
    for (const [operationId, { lane, items }] of this.operations) {
      const order = this.orders.get(operationId);
      if (!order)
        this.report(
          `${operationId} held ${[...items.values()].reduce((sum, item) => sum + item.quantity, 0)} units and has no order`,
        );
      else if (order.lane !== lane)
        this.report(`${operationId} is an order of lane ${order.lane} and held units of lane ${lane}`);
    }
    for (const fate of this.fates()) {
      const item = this.items.get(fate.itemId);
      if (fate.stock !== item.quota)
        this.report(`${fate.itemId}: ${fate.stock} units were put in, the quota is ${item.quota}`);
      for (const name of ['free', 'held', 'sold', 'burned'])
        if (fate[name] !== item[name])
          this.report(
            `${fate.itemId}: ${fate[name]} units are ${name} by the ledger, ${item[name]} by the certificate`,
          );
    }
  }

  /** The units of each item by their state. */
  fates() {
    return this.certificate.items.map(({ itemId }) => {
      const sum = { itemId, stock: 0, free: 0, held: 0, sold: 0, burned: 0 };
      for (const units of this.#units.values())
        if (units.itemId === itemId) for (const name of ['stock', 'held', 'sold', 'burned']) sum[name] += units[name];
      return { ...sum, free: sum.stock - sum.held - sum.sold - sum.burned };
    });
  }
}

/** Burned units count for the buyer's limit only if their order has ended, and does not state which units were missing. */
const burnedUnitsCount = (order) => !order?.missing && !soldStates.includes(order?.state);

/** The units of an item that the buyer no longer gets, because they were refunded or their sale was withdrawn. */
const refundedUnits = (moves, itemId) =>
  moves
    .filter(
      (move) => move.itemId === itemId && move.kind === 'dropped' && ['refund', 'withdrawal'].includes(move.cause),
    )
    .reduce((sum, { quantity }) => sum + quantity, 0);

/** Checks that an order matches its entries in the ledger. Before its end, only refunded units may be released or burned. */
function checkOrder({ id, state, items, paidAt, missing }, operation, moves, report) {
  const held = operation?.items ?? new Map();
  if (state === 'CLOSED' && held.size === 0) return; // The order never got any units.
  const isOver = state === 'CLOSED';
  for (const { itemId, quantity } of items) {
    const found = held.get(itemId);
    const refunded = soldStates.includes(state) ? refundedUnits(moves, itemId) : 0;
    const isInState = found && (isOver ? found.left === 0 : found.left >= quantity - refunded);
    if (
      !isInState ||
      found.quantity !== quantity ||
      (!isOver && found.fate !== (soldStates.includes(state) ? 'sold' : 'held'))
    )
      report(
        `order ${id} is ${state} with ${quantity} of ${itemId}, the ledger has ${found ? `${found.left}${found.left === found.quantity ? '' : ` of ${found.quantity}`} ${found.fate}` : 'nothing'}`,
      );
    else if ((found.fate === 'sold') !== (paidAt !== null))
      report(
        `order ${id} was ${paidAt === null ? 'never ' : ''}paid, by the ledger it was ${found.fate === 'sold' ? '' : 'never '}sold`,
      );
    // Without a statement of what was missing, all units were written off, or none.
    const lacked = missing
      ? (missing.find((item) => item.itemId === itemId)?.quantity ?? 0)
      : found?.burned === quantity
        ? quantity
        : 0;
    if (isOver && found && found.burned !== lacked)
      report(`order ${id} lacked ${lacked} of ${itemId}, by the ledger ${found.burned} were written off`);
  }
  if (held.size > items.length) report(`order ${id} holds more than it is for`);
}

/** Checks that the units which a buyer has got were taken for this buyer, and that none of them became free again. */
function checkMoves({ id, items }, moves, operation, report) {
  for (const { itemId } of items) {
    const own = moves.filter((move) => move.itemId === itemId);
    const outs = own.filter(({ kind }) => kind === 'out');
    for (const { undoes, quantity } of own.filter(({ kind }) => kind === 'undone')) {
      const at = outs.findIndex(
        (out) => out.number === undoes && out.quantity === quantity && ['parcel', 'shop'].includes(out.cause),
      );
      if (at < 0) report(`order ${id} takes back a parcel with ${quantity} of ${itemId} that was not on its way`);
      else outs.splice(at, 1);
    }
    const out = outs.reduce((sum, { quantity }) => sum + quantity, 0);
    const found = operation?.items.get(itemId);
    // At a pickup, held units leave just before they are sold.
    const kept = found ? found.left + found.burned : 0;
    if (own.some(({ quantity }) => !Number.isInteger(quantity) || quantity < 1))
      report(`order ${id} has a move of no units`);
    if (out > kept)
      report(
        `oversold: the buyer of order ${id} has ${out} of ${itemId}, the ledger has freed or never held ${out - kept} of them`,
      );
  }
}

/**
 * Checks that each sold order has one payment with the right amount, that units which were refunded by item are not paid for any more,
 * and that all other payments are refunded.
 */
function checkMoney(certificate, orders, { payments, moves }, report) {
  const prices = new Map(certificate.items.map(({ itemId, price }) => [itemId, price]));
  const goods = new Set(certificate.items.filter(({ kind }) => kind === 'goods').map(({ itemId }) => itemId));
  for (const order of orders.values()) {
    const { id, state, items, amount, currency, paidAt } = order;
    const standing = (payments.get(id) ?? []).filter((payment) => payment.isOrders);
    const isSold = soldStates.includes(state);
    if (isSold && paidAt === null) report(`order ${id} is ${state} and was never paid`);
    if (paidAt === null && standing.length > 0) report(`order ${id} was never paid and has a payment`);
    if (paidAt === null) continue;
    if (standing.length !== (amount === 0 ? 0 : 1)) report(`order ${id} was paid and has ${standing.length} payments`);
    const priceOf = ({ itemId }) => changedPrice(certificate, order, itemId) ?? prices.get(itemId) ?? NaN;
    const due = items.reduce((sum, item) => sum + item.quantity * priceOf(item), 0);
    const fee = items.some(({ itemId }) => goods.has(itemId)) ? shippingFee(certificate.policy.shipping, due) : 0;
    if (order.pricedAt > order.reservedAt) report(`order ${id} has prices from after its reservation`);
    checkAmount(order, { due, fee, currency: certificate.policy.currency }, standing, report);
    const byItem = (moves.get(id) ?? []).filter(({ cause }) => cause === 'refund');
    const worth = byItem.reduce((sum, move) => sum + move.quantity * priceOf(move), 0);
    // An order goes on without money if only its free units are left.
    const mayBeRefunded = state === 'REFUNDING' || byItem.length > 0 || standing.some((one) => one.shippingRefunded);
    const allowed = state === 'CLOSED' ? ['REFUNDED'] : mayBeRefunded ? ['CAPTURED', 'REFUNDED'] : ['CAPTURED'];
    for (const payment of standing) {
      // A shop's discount is spread over all units.
      const owed =
        shareOf(worth, Math.min(amount, byItem[0]?.taken ?? amount), amount) + (payment.shippingRefunded ?? 0);
      // A shop decides for itself what it pays back for returned units.
      if (
        payment.provider !== 'outside' &&
        payment.state === 'CAPTURED' &&
        !payment.underWay &&
        (payment.refunded ?? 0) < owed
      )
        report(`order ${id} has given up units for ${owed}, and only ${payment.refunded ?? 0} went back`);
      if (!paysExactly(payment, amount) || payment.currency !== currency)
        report(
          `order ${id} is of ${amount} ${currency}, its payment ${payment.id} of ${payment.amount} ${payment.currency}`,
        );
      if (!allowed.includes(payment.state) && !(state === 'CLOSED' && keepsOnlyReinstated(payment)))
        report(`order ${id} is ${state}, its payment ${payment.id} is ${payment.state}`);
    }
  }
  for (const [orderId, all] of payments) {
    if (!orders.has(orderId)) report(`payment ${all[0].id} is for ${orderId}, which is no order`);
    for (const { id, state, isOrders, underWay, amount, taken = 0, refunded, shippingRefunded } of all) {
      if (state === 'CAPTURED' && !isOrders && !underWay)
        report(`payment ${id} was captured, no order stands for it, and it is not given back`);
      // A part of the money may have gone back. With the last part, the payment is refunded and its order ends.
      // A shop's till may have taken more than the price.
      const most = Math.max(amount, taken);
      const isAllByItem =
        refunded === most && (shippingRefunded || moves.get(orderId)?.some(({ cause }) => cause === 'refund'));
      if (
        refunded !== undefined &&
        !(state === 'CAPTURED' && refunded > 0 && (refunded < most || underWay || isAllByItem))
      )
        report(`payment ${id} of ${amount} is ${state}, and ${refunded} of it went back`);
    }
  }
}

/** An order that a chargeback has ended stays closed if the bank later gives that money back. */
const keepsOnlyReinstated = ({ state, amount, refunded = 0, reinstated = 0, underWay }) =>
  state === 'CAPTURED' && reinstated > 0 && (underWay || amount - refunded <= reinstated);

/** The fee of an order with goods, whose units cost `due`. */
const shippingFee = (shipping, due) => (!shipping || due >= (shipping.freeFrom ?? Infinity) ? 0 : shipping.fee);

/** Checks that an order costs its units and the sale's fee, and that its payments have not returned more than this fee for shipping. */
function checkAmount({ id, amount, currency, shipping = 0 }, { due, fee, currency: ofSale }, payments, report) {
  if (shipping !== fee) report(`order ${id} has a shipping fee of ${shipping}, by the sale's terms it is ${fee}`);
  if (amount !== due + fee || currency !== ofSale)
    report(
      `order ${id} is of ${amount} ${currency}, its units ${fee > 0 ? 'and shipping ' : ''}cost ${due + fee} ${ofSale}`,
    );
  for (const { shippingRefunded = 0 } of payments)
    if (!(shippingRefunded >= 0 && shippingRefunded <= fee))
      report(`order ${id} has a shipping fee of ${fee}, and ${shippingRefunded} of it went back`);
}

const shareOf = (worth, taken, price) =>
  worth > 0 && price > 0 ? Number((BigInt(worth) * BigInt(taken)) / BigInt(price)) : 0;

/** Late money may be more than the price of its order, if the difference goes back. */
const paysExactly = ({ amount, taken = amount, refunded = 0, state, underWay }, price) =>
  amount === price ||
  (amount > price && (state === 'REFUNDED' || underWay || Math.min(amount, taken) - refunded <= price));

/**
 * The price of an item for an order, if it has ever changed: the last one that was known at the order and had begun at the reservation.
 * A buyer who has waited may keep the prices of an earlier time, `pricedAt`.
 */
const changedPrice = ({ terms = [] }, { createdAt, reservedAt, pricedAt = reservedAt }, itemId) =>
  terms
    .flatMap(({ knownAt, prices }) => (knownAt <= createdAt ? prices : []))
    .findLast((price) => price.itemId === itemId && price.from <= pricedAt)?.price;

/** How many orders have seen each version of the sale's times and prices. */
function versionsSeen({ terms = [] }, orders) {
  const seen = [...orders.values()].map(({ createdAt }) => terms.findLast(({ knownAt }) => knownAt <= createdAt));
  return terms.map(
    (one) => `version ${one.version}: ${counted(seen.filter((version) => version === one).length, 'order')}`,
  );
}

/** Adds an entry that puts units in or takes them out to its operation. The operation's id ends with `#LANE` in further lanes. */
function noteStock(stocked, { entry, operationId, quantity }) {
  if (entry !== 'STOCK_IN' && entry !== 'STOCK_OUT') return;
  const [id] = operationId.split('#');
  stocked.set(id, (stocked.get(id) ?? 0) + (entry === 'STOCK_IN' ? quantity : -quantity));
}

/**
 * Checks that the units which entered a session of an activity have left the session before it. The export states what the other
 * session's ledger has. If the export of that session is given too, its ledger must say the same.
 */
async function checkPasses({ dir, certificate, stocked }, sessions, report) {
  const ledgers = new Map();
  for (const other of sessions) {
    const theirs = readCertificate(path.join(other, 'certificate.json'));
    const entries = new Map();
    await readLines(other, theirs, 'ledger.ndjson', report, (entry) => noteStock(entries, entry));
    ledgers.set(theirs.saleId, entries);
  }
  const unlisted = new Set(stocked.keys());
  const compare = (id, units, there, saleId) => {
    if (there !== null && units + there > 0)
      report(
        `oversold: ${units + there} more units entered a session than left the one before it (${id}, with ${saleId})`,
      );
  };
  if (certificate.files['passes.ndjson'])
    await readLines(dir, certificate, 'passes.ndjson', report, ({ operationId, otherSaleId, units, unitsThere }) => {
      unlisted.delete(operationId);
      const here = stocked.get(operationId) ?? 0;
      if (units !== here) report(`${operationId} passes ${units} units, by the ledger ${here}`);
      const theirs = ledgers.get(otherSaleId);
      compare(operationId, here, theirs ? (theirs.get(operationId) ?? 0) : unitsThere, otherSaleId);
    });
  for (const [saleId, theirs] of ledgers)
    for (const id of unlisted)
      if (saleId !== certificate.saleId && theirs.has(id)) compare(id, stocked.get(id), theirs.get(id), saleId);
}

/** Checks the waiting line. Returns what decided its draw, if it had one, and notes for the reader. */
async function checkLine(dir, { certificate, earlier }, evaluation, ranks) {
  const { line, policy, terms = [] } = certificate;
  if (earlier?.line && earlier.line.key !== line?.key)
    evaluation.report('the waiting line has another draw than in the earlier certificate');
  if (certificate.files['line.ndjson']) await checkLineNumbers(dir, certificate, evaluation.report, ranks);
  else if (line) evaluation.unchecked.push('the numbers of the waiting line');
  if (!line) return { draw: null, notes: [] };
  const draw = await checkBeacon(line, evaluation);
  const notes = [`hash of the seed of the waiting line: ${sha256(Buffer.from(line.seed, 'hex'))}`];
  const opensAtMs = Math.min(...[policy, ...terms].map(({ opensAt }) => Date.parse(opensAt)));
  // No finding: a line keeps its round if the opening is postponed, and an export has no times from before the arming.
  if (
    line.beacon?.chain === quicknet.hash &&
    !(timeOfRound(quicknet, line.beacon.round) > opensAtMs - lineClosesBeforeMsMax)
  ) {
    evaluation.unchecked.push('the time of the round');
    notes.push(
      `round ${line.beacon.round} was known more than an hour before the opening: the draw is WRONG, unless the sale first had an earlier opening`,
    );
  }
  if (line.beacon) evaluation.missing.unshift(noWitness);
  return { draw, notes: [...notes, evaluation.verdict('the draw of the waiting line')] };
}

/** Computes the draw of the waiting line again: the list of accounts in it, the key, and the number of each. */
async function checkLineNumbers(dir, certificate, report, ranks) {
  const draw = certificate.line;
  const key = draw && sha256(`${draw.seed}\n${draw.digest}\n${draw.beacon?.randomness ?? ''}`);
  if (draw && draw.key !== key) report('the key of the draw does not follow from its seed and its list');
  const list = createHash('sha256');
  let inDraw = 0;
  let last = '';
  await readLines(dir, certificate, 'line.ndjson', report, ({ account, drawn, arrived, rank }) => {
    if (account <= last) report(`account ${account} of the line is there twice, or not in its place`);
    last = account;
    if (drawn === null && !Number.isInteger(arrived)) report(`account ${account} of the line has no number`);
    if (rank !== undefined) ranks.addPlace({ account, rank, arrived });
    if (drawn === null) return;
    inDraw += 1;
    list.update(`${account}\n`);
    const part = key && createHmac('sha256', Buffer.from(key, 'hex')).update(account).digest('hex');
    const number = key && 1 + Number((BigInt(draw.joined) * BigInt(`0x${part}`)) >> 256n);
    if (part) ranks.addTicket(account, part);
    if (drawn !== number) report(`account ${account} has number ${drawn} in the line, the draw gives it ${number}`);
  });
  if (draw && (inDraw !== draw.joined || list.digest('hex') !== draw.digest))
    report(`the list of the draw is not the one that was published: ${inDraw} accounts, ${draw.joined} were in it`);
}

/** Knows whose each rank of a queue is. The draw decides the first ranks, and later ones are given out by arrival. */
class Ranks {
  /** Each person's newest rank. */
  places = new Map();
  #tickets = [];
  #owners = new Map();

  /** @param adoptedTo the ranks up to this one continue the line and waitlist of an earlier release, and not its draw */
  constructor(adoptedTo, report) {
    Object.assign(this, { adoptedTo, report });
  }

  addPlace(place) {
    this.places.set(place.account, place);
  }

  addTicket(account, ticket) {
    if (!this.adoptedTo) this.#tickets.push({ account, ticket });
  }

  /** Recomputes the ranks of the draw, lowest ticket first, and compares the places with them. */
  draw() {
    this.#tickets.sort((one, other) => (one.ticket < other.ticket ? -1 : 1));
    const drawnTo = this.adoptedTo || this.#tickets.length;
    for (const { account, rank, arrived } of this.places.values()) {
      if (arrived === null && rank > drawnTo)
        this.report(`account ${account} has rank ${rank} instead of its rank in the draw`);
      this.claim(rank, account);
    }
    const late = [...this.places.values()].filter(({ rank }) => rank > drawnTo);
    late.sort((one, other) => one.rank - other.rank);
    const passed = late.find((place, at) => place.arrived < late[at - 1]?.arrived);
    if (passed) this.report(`rank ${passed.rank} arrived before a better rank`);
  }

  /** Checks that a rank belongs to this account, and to no other. */
  claim(rank, account) {
    const owner = this.#tickets[rank - 1]?.account ?? this.#owners.get(rank);
    if (owner === account) return;
    if (owner === undefined && Number.isInteger(rank) && rank > 0 && rank <= this.places.get(account)?.rank)
      this.#owners.set(rank, account);
    else this.report(`rank ${rank} does not belong to account ${account}`);
  }
}

/** The merchant's exclusions. An export says when each was in force, but not whom it names. */
class Exclusions {
  #all = [];
  #skipped = 0;
  #cancelled = 0;

  static async read(dir, { certificate, earlier }, report) {
    const name = 'exclusions.ndjson';
    const exclusions = new Exclusions();
    if (certificate.files[name])
      await readLines(dir, certificate, name, report, ({ entries, applied, undone }) => {
        const changes = undone === null ? [applied] : [applied, undone];
        const isWhole = ({ at, afterRound, afterDraw }) =>
          areCounts([Date.parse(at), afterRound]) && typeof afterDraw === 'boolean';
        if (!areCounts([entries]) || !changes.every(isWhole)) throw new TypeError(name);
        exclusions.#all.push({ entries, applied, undone, changes });
      });
    if (exclusions.#all.length < earlier?.files[name]?.lines)
      report('an exclusion of the earlier certificate is missing');
    return exclusions;
  }

  /** Only rounds with grants count: after an undo, the others may run before every entry is back. */
  checkQueue(entries, grants, hasDraw, report) {
    const rounds = [...new Set(grants.map(({ round }) => round))].sort((one, other) => one - other);
    if (hasDraw) this.#checkTimes(({ afterRound }) => afterRound >= rounds[0], report);
    const skipped = entries.filter(({ skipReason }) => skipReason === 'excluded');
    this.#skipped += new Set(skipped.map(({ rank }) => rank)).size;
    const uncovered = rounds.filter(
      (round) =>
        !this.#all.some(
          ({ applied, undone }) => applied.afterRound < round && round <= (undone?.afterRound ?? Infinity),
        ),
    );
    for (const [firstRound, versions] of groupedBy(skipped, 'firstRound')) {
      const gap = uncovered.find((round) => round >= firstRound);
      for (const { rank, lastRound } of versions)
        if (gap <= lastRound)
          report(`round ${gap} of the queue skipped rank ${rank} as excluded, but no exclusion was in force`);
    }
  }

  checkOrders(orders, report) {
    for (const { id, cause } of orders) {
      if (cause !== 'buyer-excluded') continue;
      this.#cancelled += 1;
      if (this.#all.length === 0) report(`order ${id} was cancelled because of an exclusion, but the sale has none`);
    }
  }

  checkRaffle(entries, { closedAt }, report) {
    this.#checkTimes(({ at }) => Date.parse(at) > Date.parse(closedAt), report);
    const skipped = entries.filter(({ out }) => out === 'excluded');
    this.#skipped += skipped.length;
    if (this.#all.some(({ undone }) => !undone || undone.afterDraw)) return;
    for (const { number } of skipped)
      report(`the raffle skipped number ${number} as excluded, but no exclusion was in force`);
  }

  notes() {
    if (this.#all.length === 0) return [];
    const late = this.#all.filter(({ changes }) => changes.some(({ afterDraw }) => afterDraw));
    const covered = late.reduce((sum, { entries }) => sum + entries, 0);
    return [
      `exclusions by the merchant: ${this.#all.length}; entries skipped: ${this.#skipped}`,
      `exclusions made or undone after the draw: ${late.length}; entries covered: ${covered}`,
      ...(this.#cancelled > 0 ? [`unpaid orders cancelled by exclusions: ${this.#cancelled}`] : []),
    ];
  }

  #checkTimes(isAfterDraw, report) {
    for (const [at, { changes }] of this.#all.entries())
      if (changes.some((change) => isAfterDraw(change) && !change.afterDraw))
        report(`exclusion ${at + 1} was made or undone after the draw, but is not counted as such`);
  }
}

/** Checks that every unit of a queue went to the best-ranked entry that it could satisfy. Returns notes for the reader. */
async function checkQueue(dir, ledger, { ranks, exclusions }, report) {
  const { certificate, orders } = ledger;
  const entries = await readQueueFile(dir, ledger, 'queue.ndjson', report);
  const rounds = await readQueueFile(dir, ledger, 'rounds.ndjson', report);
  const grants = await readQueueFile(dir, ledger, 'grants.ndjson', report);
  if (ranks.places.size + entries.length + rounds.length + grants.length === 0) return [];
  ranks.draw();
  for (const { rank, account } of [...entries, ...grants]) if (rank !== null) ranks.claim(rank, account);
  for (const [at, { number, ledgerEntries }] of rounds.entries())
    if (number !== at + 1 || ledgerEntries < rounds[at - 1]?.ledgerEntries || ledgerEntries > certificate.chain.entries)
      report(`round ${number} of the queue is out of sequence`);
  exclusions.checkQueue(entries, grants, Boolean(certificate.line) && !ranks.adoptedTo, report);
  const replay = new QueueReplay({ entries, rounds, grants, adoptedTo: ranks.adoptedTo }, ledger, report);
  // The first reading of the ledger has already reported what is wrong with the file.
  const changes = [];
  await readLines(
    dir,
    certificate,
    'ledger.ndjson',
    () => {},
    ({ entry, operationId, itemId, quantity }) => changes.push({ entry, operationId, itemId, quantity }),
  );
  replay.run(changes);
  const latest = [...new Map(entries.map((entry) => [entry.rank, entry])).values()];
  const skips = new Map(
    entries.filter((one) => one.skipReason).map((one) => [`${one.rank} ${one.skipReason}`, one.skipReason]),
  );
  const trusted = [
    ...latest.map(({ lastRound, orderId }) => lastRound < rounds.length && orderId === null && 'left the queue'),
    ...rounds.flatMap(({ revoked }) => revoked.map(() => 'revoked')),
    ...[...replay.pending.keys()].map((id) => (orders.has(id) ? 'closed without units' : 'not ordered yet')),
    ...rounds.map(({ lacking }) => Object.keys(lacking).length > 0 && 'units missing or pulled'),
  ];
  return [
    `queue of ${latest.length}: replayed ${counted(grants.length, 'grant')} in ${counted(rounds.length, 'round')}`,
    `skipped entries, taken on trust: ${tally(skips.values())}`,
    `other events in the queue, taken on trust: ${tally(trusted)}`,
    `orders from before the queue took over, not compared with it: ${replay.earlyOrders}`,
  ];
}

const areItems = (items) =>
  items.length > 0 &&
  new Set(items.map(({ itemId }) => itemId)).size === items.length &&
  items.every(({ quantity }) => Number.isInteger(quantity) && quantity > 0);
const areCounts = (values) => values.every((value) => Number.isInteger(value) && value >= 0);
const haveSameUnits = (one, other) => covers(one, other) && covers(other, one);

/** What a line of each file must have. A comparison with a missing number is always false, so it would hide a finding. */
const queueLines = {
  'queue.ndjson': ({ rank, firstRound, lastRound, items, essentialItemIds, extraItemIds }) =>
    areCounts([rank, firstRound - 1, firstRound, lastRound]) &&
    areItems(items) &&
    [essentialItemIds, extraItemIds].every((itemIds) => Array.isArray(itemIds ?? [])),
  'rounds.ndjson': ({ at, ledgerEntries, deferredFrom, free, lacking, revoked }) =>
    areCounts([Date.parse(at), ledgerEntries, deferredFrom ?? 0, ...Object.values(free), ...Object.values(lacking)]) &&
    Array.isArray(revoked),
  'grants.ndjson': ({ round, rank, items }) => areCounts([round, rank === null ? 0 : rank]) && areItems(items),
};

/** Rounds and grants are only ever added, so their files must begin with those of an earlier export. */
async function readQueueFile(dir, { certificate, earlier }, name, report) {
  const rows = [];
  // Millions of entries share a few carts.
  const carts = new Map();
  if (certificate.files[name])
    await readLines(dir, certificate, name, report, (row) => {
      if (!queueLines[name](row)) throw new TypeError(name);
      row.items &&= entryIn(carts, JSON.stringify(row.items), () => row.items);
      rows.push(row);
    });
  const before = name !== 'queue.ndjson' && earlier?.files[name];
  if (!before) return rows;
  const digest = createHash('sha256');
  for (const row of rows.slice(0, before.lines)) digest.update(`${JSON.stringify(row)}\n`);
  if (digest.digest('hex') !== before.sha256) report(`${name} does not continue the file of the earlier certificate`);
  return rows;
}

/** Replays the dispatcher's rounds between the entries of the ledger. A grant allocates units, which its order then holds. */
class QueueReplay {
  /** The grants whose order holds no units yet, by order. */
  pending = new Map();
  earlyOrders = 0;
  /** By item: the ledger's free units, less those of pending grants. */
  #free = new Units();
  /** Granted units whose order was closed before it held them. The ledger does not show when they became free again. */
  #abandoned = new Units();
  #usedRanks = new Set();
  #entryOfRank = new Map();
  #round = 0;
  #demand = new Demand((entry) => entry.lastRound >= this.#round && !this.#usedRanks.has(entry.rank));

  constructor({ entries, rounds, grants, adoptedTo }, { orders, operations }, report) {
    Object.assign(this, { rounds, adoptedTo, orders, operations, report });
    this.entriesFrom = groupedBy(entries, 'firstRound');
    this.grantsOf = groupedBy(grants, 'round');
    this.entryOfOrder = new Map(entries.filter(({ orderId }) => orderId).map((entry) => [entry.orderId, entry]));
    for (const round of this.grantsOf.keys()) if (!rounds[round - 1]) report(`round ${round} of the queue is missing`);
  }

  run(changes) {
    let replayed = 0;
    for (const round of [...this.rounds, null]) {
      for (const entry of this.entriesFrom.get(this.#round + 1) ?? []) {
        this.#entryOfRank.set(entry.rank, entry);
        if (!entry.skipReason) this.#demand.add(entry);
      }
      while (replayed < Math.min(round?.ledgerEntries ?? Infinity, changes.length))
        this.#change(changes[replayed], ++replayed);
      this.#round += 1;
      if (round) this.#replay(round);
    }
  }

  #change({ entry, operationId, itemId, quantity }, number) {
    const order = this.orders.get(operationId);
    if (order && this.operations.get(operationId)?.first === number) this.#place(order);
    this.#free.add([{ itemId, quantity }], { STOCK_IN: 1, RELEASE: 1, STOCK_OUT: -1, HOLD: -1 }[entry] ?? 0);
  }

  /** Checks an order just before it takes its units. `place` is null if its buyer was erased. */
  #place(order) {
    const { id, items, amount, account, person, place } = order;
    const grant = this.pending.get(id);
    if (!grant) return this.#placeWithoutGrant(order);
    this.pending.delete(id);
    this.#free.add(grant.items);
    if (!haveSameUnits(items, grant.items)) this.report(`order ${id} has other units than its grant`);
    if (grant.rank > this.adoptedTo && place !== null && ![account, person, place].includes(grant.account))
      this.report(`order ${id} does not belong to the buyer of rank ${grant.rank}`);
    if (amount > (grant.maxTotal ?? Infinity)) this.report(`order ${id} costs more than rank ${grant.rank} accepted`);
  }

  /** Such orders date from before the queue took over, or come from an earlier release during an upgrade. */
  #placeWithoutGrant({ id, items, reservedAt }) {
    const rank = this.entryOfOrder.get(id)?.rank ?? null;
    if (rank === null && (this.#round === 0 || reservedAt <= this.rounds[0].at)) return void (this.earlyOrders += 1);
    const free = (itemId) => this.#free.of(itemId);
    if (!fits(items, free)) this.report(`order ${id} has no grant, and took units that were granted to others`);
    const walk = this.#demand.walk(items, free);
    const passed = walk.passedBy({ rank, items }, 0);
    walk.end();
    if (passed) this.report(`order ${id} has no grant, and was served while rank ${passed} waited`);
    this.#use(rank);
  }

  #replay({ number, free: recorded, lacking, deferredFrom, revoked }) {
    for (const id of revoked) this.#revoke(id);
    const free = (itemId) => this.#free.of(itemId) - (lacking[itemId] ?? 0);
    for (const [itemId, units] of Object.entries(recorded)) {
      const quantity = Math.max(0, Math.min(units - free(itemId), this.#abandoned.of(itemId)));
      this.#abandoned.add([{ itemId, quantity }], -1);
      this.#free.add([{ itemId, quantity }]);
      if (units !== free(itemId))
        this.report(
          `round ${number} of the queue counts ${units} free of ${itemId}, but the ledger has ${free(itemId)}`,
        );
    }
    const grants = this.grantsOf.get(this.#round) ?? [];
    const walk = this.#demand.walk(
      grants.flatMap(({ items }) => items),
      free,
    );
    for (const grant of grants) {
      const passed = walk.passedBy(grant, deferredFrom ?? Infinity);
      const buyer = grant.rank === null ? 'a direct buyer' : `rank ${grant.rank}`;
      if (passed) this.report(`round ${number} of the queue served ${buyer} while rank ${passed} waited`);
      this.#grant(grant, free);
    }
    walk.end();
  }

  #grant(grant, free) {
    const { rank, orderId, items, isEntry } = grant;
    const entry = this.#entryOfRank.get(rank);
    const isWaiting = entry?.lastRound >= this.#round;
    if (!fits(items, free)) this.report(`the grant of order ${orderId} exceeds the free units`);
    else if ((isEntry || isWaiting) && !(isWaiting && haveSameUnits(items, dueTo(entry, free))))
      this.report(`the grant of order ${orderId} is not what an entry of rank ${rank} was waiting for`);
    if (isWaiting && entry.orderId && entry.orderId !== orderId)
      this.report(`rank ${rank} was granted order ${orderId}, but its entry has ${entry.orderId}`);
    if (this.pending.has(orderId) || this.operations.get(orderId)?.first <= this.rounds[this.#round - 1].ledgerEntries)
      this.report(`order ${orderId} already had its units when they were granted`);
    this.#use(rank);
    this.pending.set(orderId, { ...grant, maxTotal: isWaiting ? entry.maxTotal : null });
    this.#free.add(items, -1);
    if (this.#neverHeld(orderId)) this.#abandoned.add(items);
  }

  #revoke(orderId) {
    const grant = this.pending.get(orderId);
    if (!grant) return this.report(`order ${orderId} had no pending grant that could be revoked`);
    this.pending.delete(orderId);
    this.#usedRanks.delete(grant.rank);
    this.#free.add(grant.items);
    if (this.#neverHeld(orderId)) this.#abandoned.add(grant.items, -1);
    if (this.#entryOfRank.get(grant.rank)?.lastRound > this.#round)
      this.report(`the grant of rank ${grant.rank} was revoked, but its entry did not return to the queue`);
  }

  #use(rank) {
    if (this.#usedRanks.has(rank)) this.report(`rank ${rank} was used twice`);
    if (rank !== null) this.#usedRanks.add(rank);
  }

  #neverHeld(orderId) {
    return this.orders.has(orderId) && !this.operations.has(orderId);
  }
}

const fits = (items, free) => items.every(({ itemId, quantity }) => quantity <= free(itemId));
const isEssential = ({ allowPartial, essentialItemIds }, { itemId }) =>
  !allowPartial || essentialItemIds?.includes(itemId);

/** An entry wins nothing without one of these. If it asks only for extras, they all count. */
function mainItemsOf({ items, extraItemIds }) {
  const main = items.filter(({ itemId }) => !extraItemIds?.includes(itemId));
  return main.length > 0 ? main : items;
}

function dueTo(entry, free) {
  if (!mainItemsOf(entry).some((item) => fits([item], free))) return [];
  return entry.items.filter((item) => isEssential(entry, item) || fits([item], free));
}

/** An entry is owed the `items` of a need while everything in `required` is free. Extras have a need for each main item. */
function needsOf(entry) {
  const essential = entry.items.filter((item) => isEssential(entry, item));
  const optional = entry.items.filter((item) => !isEssential(entry, item));
  const needs = optional.map((item) => ({ items: [item], required: [item, ...essential] }));
  if (essential.length > 0) needs.unshift({ items: essential, required: essential });
  const main = mainItemsOf(entry);
  return needs.flatMap((need) =>
    need.required.some((item) => main.includes(item))
      ? need
      : main.map((item) => ({ items: need.items, required: [item, ...need.required] })),
  );
}

const keyOfUnits = (items) =>
  items
    .map(({ itemId, quantity }) => `${quantity}${JSON.stringify(itemId)}`)
    .sort()
    .join();

function groupedBy(rows, name) {
  const groups = new Map();
  for (const row of rows) entryIn(groups, row[name], () => []).push(row);
  return groups;
}

function entryIn(map, key, create) {
  if (!map.has(key)) map.set(key, create());
  return map.get(key);
}

/** A number of units for each item. */
class Units extends Map {
  of(itemId) {
    return this.get(itemId) ?? 0;
  }

  add(items, sign = 1) {
    for (const { itemId, quantity } of items) this.set(itemId, this.of(itemId) + sign * quantity);
  }
}

/**
 * The waiting entries, grouped by need: a cart's essential items, or one of its others. A round only looks at the head of each need, so its
 * cost depends on the number of different carts, and not on the length of the queue.
 */
class Demand {
  #needs = new Map();
  #needsOfItem = new Map();

  constructor(isWaiting) {
    this.isWaiting = isWaiting;
  }

  add(entry) {
    for (const { items, required } of needsOf(entry)) {
      const key = `${keyOfUnits(items)} ${keyOfUnits(required)}`;
      const need = entryIn(this.#needs, key, () => ({ items, required, entries: new RankHeap() }));
      need.entries.push(entry);
      for (const { itemId } of items) entryIn(this.#needsOfItem, itemId, () => new Set()).add(need);
    }
  }

  /** Starts a walk through the entries that want any of these items. */
  walk(items, free) {
    const needs = new Set();
    for (const itemId of new Set(items.map((item) => item.itemId)))
      for (const need of this.#needsOfItem.get(itemId) ?? [])
        if (!need.entries.best) this.#needsOfItem.get(itemId).delete(need);
        else if (fits(need.required, free)) needs.add(need);
    return new DemandWalk(needs, free, this.isWaiting);
  }
}

/** Visits the entries that the free units can satisfy, best rank first. Free units only decrease during a walk. */
class DemandWalk {
  #heads = new RankHeap();
  #visited = [];
  /** By item: the visited ranks that want it, each with the units that all up to it want together. */
  #ahead = new Map();

  constructor(needs, free, isWaiting) {
    Object.assign(this, { free, isWaiting });
    for (const need of needs) this.#heads.push({ rank: need.entries.best.rank, need });
  }

  /** The best rank that a grant passes wrongly, or null. Ranks from `deferredFrom` on may be passed if their units remain. */
  passedBy(grant, deferredFrom) {
    const rank = grant.rank ?? Infinity;
    while (this.#heads.best?.rank < rank) this.#visit(this.#heads.pop().need);
    for (const { itemId, quantity } of grant.items) {
      const ahead = this.#ahead.get(itemId) ?? [];
      const owed = ahead.findLast((one) => one.rank < rank)?.units;
      if (owed && (ahead[0].rank < deferredFrom || quantity + owed > this.free(itemId))) return ahead[0].rank;
    }
    return null;
  }

  end() {
    for (const [need, entry] of this.#visited) need.entries.push(entry);
  }

  #visit(need) {
    const owed = (itemId) => this.#ahead.get(itemId)?.at(-1)?.units ?? 0;
    if (!fits(need.required, this.free) || need.items.every(({ itemId }) => owed(itemId) >= this.free(itemId))) return;
    const entry = need.entries.pop();
    if (need.entries.best) this.#heads.push({ rank: need.entries.best.rank, need });
    if (!this.isWaiting(entry)) return;
    this.#visited.push([need, entry]);
    for (const { itemId, quantity } of need.items) {
      const ahead = entryIn(this.#ahead, itemId, () => []);
      // An extra is owed once, however many of the entry's main items are free.
      if (ahead.at(-1)?.rank !== entry.rank) ahead.push({ rank: entry.rank, units: owed(itemId) + quantity });
    }
  }
}

/** A binary heap with the lowest `rank` on top. */
class RankHeap {
  #all = [];

  get best() {
    return this.#all[0];
  }

  push(value) {
    const all = this.#all;
    let at = all.length;
    for (; at > 0 && all[(at - 1) >> 1].rank > value.rank; at = (at - 1) >> 1) all[at] = all[(at - 1) >> 1];
    all[at] = value;
  }

  pop() {
    const all = this.#all;
    const [best] = all;
    const last = all.pop();
    let at = 0;
    for (let child = 1; child < all.length; child = 2 * at + 1) {
      if (all[child + 1]?.rank < all[child].rank) child += 1;
      if (all[child].rank >= last.rank) break;
      all[at] = all[child];
      at = child;
    }
    if (all.length > 0) all[at] = last;
    return best;
  }
}

/** Checks a raffle as far as it has come: its list, its draw, and who got its units. Returns notes for the reader. */
async function checkRaffle(dir, ledger, evaluation, exclusions) {
  const { certificate, earlier } = ledger;
  const { raffle } = certificate;
  const { report } = evaluation;
  // The end of the entries may change until the opening.
  const wasOpen = earlier && Date.parse(earlier.exportedAt) >= Date.parse(earlier.policy.opensAt);
  const fixed = ['seedHash', 'closedAt', 'digest', 'key', 'roundDelaySeconds', 'root', 'closing'];
  for (const name of [
    ...fixed,
    ...(wasOpen ? ['entriesCloseAt'] : []),
    ...(wasOpen || earlier?.raffle?.digest ? ['round'] : []),
  ]) {
    const known = earlier?.raffle?.[name];
    if (known && JSON.stringify(known) !== JSON.stringify(raffle?.[name]))
      report(`the raffle has another ${name} than in the earlier certificate`);
  }
  const hasEntries = certificate.files['entries.ndjson'] || existsSync(path.join(dir, 'entries.ndjson'));
  if (!raffle && !hasEntries) return [];
  if (!raffle) throw new Unreadable('the certificate lacks its raffle');
  const isProvable = raffle.format === 2;
  const entries = await readEntries(dir, certificate, isProvable, report);
  const size = `raffle of ${entries.length} ${entries.length === 1 ? 'entry' : 'entries'}`;
  checkWinners(entries, ledger, report);
  exclusions.checkRaffle(entries, raffle, report);
  if (isProvable) checkTermOfRound(raffle, evaluation);
  const witnessed = isProvable && raffle.root ? await checkWitness(certificate, evaluation) : [];
  if (!raffle.key) {
    if (entries.some(({ number, orderId }) => number !== null || orderId !== null))
      report('an entry has a number or an order before the draw');
    const stage = raffle.digest ? `list ${raffle.digest}, not drawn yet` : 'the list is not closed yet';
    return [`${size}: ${stage}`, ...witnessed];
  }
  checkKey(raffle, report);
  if (raffle.beacon) checkRound(ledger, isProvable, evaluation);
  if (raffle.beacon && !isProvable) evaluation.missing.push(noWitness);
  const ticketOf = ({ account }) => sha256(`${raffle.key}\n${account}`);
  const drawn = inDrawnOrder(entries, ticketOf, report).filter(({ out, orderId }) => !out || orderId !== null);
  checkSequence('number', drawn, ledger, report);
  if (isProvable) checkUnits(drawn, ledger, evaluation);
  const won = entries.flatMap(({ orderId }) => ledger.orders.get(orderId) ?? []);
  const beacon = await checkBeacon(raffle, evaluation);
  const decided = !raffle.beacon && raffle.roundDelaySeconds !== 0 ? wentAhead : beacon;
  const timeToPay = checkTimeToPay(won, ledger, evaluation);
  const verdict = evaluation.verdict('the raffle');
  return [
    `${size}, list ${raffle.digest}, closed at ${raffle.closedAt}, hash of the seed ${raffle.seedHash}: ${decided}`,
    ...witnessed,
    `entries that are out, taken on trust: ${outByReason(entries, ledger)}`,
    // Staff could cancel the orders of winners until a certain number is reached.
    `winners' orders that were ended, taken on trust: ${tally(won.map(({ cause, reason }) => cause ?? reason))}`,
    timeToPay,
    `compare with the sale's public terms: entries until ${raffle.entriesCloseAt}, ${raffle.closing?.timeToPaySeconds ?? certificate.policy.paymentWindowSeconds} s to pay`,
    ...(evaluation.isProven ? [limitsOfProof] : []),
    verdict,
  ];
}

const wentAhead = 'an operator let the draw go ahead WITHOUT the public beacon, so it cannot be proven';
const limitsOfProof =
  'no export shows that each entry is another person, that none was left out, or that the witness stamped no other list, seed or round: for that, pass a certificate from between closing and round as --earlier';

/** Checks that the named round is the first one after the end of the entries and the stated delay. */
function checkTermOfRound({ round, entriesCloseAt, roundDelaySeconds }, { report, chainOf }) {
  const dueMs = Date.parse(entriesCloseAt) + roundDelaySeconds * 1_000;
  if (!Number.isInteger(roundDelaySeconds) || roundDelaySeconds < 0 || Number.isNaN(dueMs))
    return report('the raffle states no end of its entries, or no delay of its round');
  if (roundDelaySeconds > roundDelaySecondsMax)
    report(`the round follows ${roundDelaySeconds} s after the entries, at most ${roundDelaySecondsMax} s are allowed`);
  if (!round) return;
  const chain = chainOf(round.chain);
  const isTerm = chain
    ? round.round === Math.max(1, Math.ceil((dueMs / 1_000 - chain.genesis_time) / chain.period) + 1)
    : Date.parse(round.at) >= dueMs;
  if (!isTerm) report(`round ${round.round} does not follow from the end of the entries and the delay`);
}

/** Without this, a platform could give out nothing and call that the result. A pause or a lack of stock has the same effect. */
function checkUnits(drawn, { certificate, items: ofSale, operations }, { report, missing }) {
  const offered = new Map(certificate.raffle.closing?.units.map(({ itemId, units }) => [itemId, units]));
  const tallies = new Map();
  for (const { items, orderId } of drawn) {
    const { itemId } = items[0];
    if (!tallies.has(itemId)) tallies.set(itemId, { wanted: 0, won: 0 });
    tallies.get(itemId).wanted += 1;
    if (operations.has(orderId)) tallies.get(itemId).won += 1;
  }
  for (const [itemId, { wanted, won }] of tallies) {
    const units = Math.max(offered.get(itemId), ofSale.get(itemId).quota);
    if (!offered.has(itemId)) report(`the closing of the raffle states no units of ${itemId}`);
    else if (won < Math.min(wanted, Math.max(units, 1)))
      missing.push(`${itemId} has ${counted(won, 'winner')} for ${counted(units, 'unit')}, although entries wait`);
  }
}

/** The text that the witness has stamped. Null if a value could stand for several of its lines. */
function statementOf({ saleId, raffle }) {
  const { round, closing } = raffle;
  if (!Array.isArray(closing?.units) || new Set(closing.units.map((one) => one?.itemId)).size < closing.units.length)
    return null;
  const lines = [
    ['floodgate-raffle/2'],
    ['sale', saleId],
    ['entries-close', raffle.entriesCloseAt],
    ['delay', raffle.roundDelaySeconds],
    ['round', round?.chain, round?.round],
    ['seed-hash', raffle.seedHash],
    ['list', raffle.entries, raffle.root, raffle.digest],
    ['time-to-pay', closing.timeToPaySeconds],
    ...closing.units.map((one) => ['units', one?.itemId, one?.units]),
  ];
  const isPlain =
    lines.flat().every((word) => /^\S+$/.test(word)) &&
    [closing.timeToPaySeconds, ...closing.units.map((one) => one?.units)].every(Number.isInteger);
  return isPlain ? lines.map((words) => `${words.join(' ')}\n`).join('') : null;
}

/** Checks that a trusted authority has stamped the closed list before the round. Returns notes for the reader. */
async function checkWitness(certificate, { report, missing, unchecked, roots, chainOf }) {
  const { root, round, stamp } = certificate.raffle;
  const statement = statementOf(certificate);
  if (!statement) throw new Unreadable('the closing of the raffle lacks a part');
  const notes = [`root of the list ${root}, SHA-256 of the statement for the witness ${sha256(statement)}`];
  const lacks = (what) => (missing.push(what), notes);
  if (!stamp) return lacks('no witness has stamped the list before the round');
  globalThis.crypto ??= webcrypto; // pkijs needs it, and Node 18 lacks it.
  const pkijs = await import('pkijs').catch(() => null);
  if (!pkijs || roots.length === 0) unchecked.push('the witness');
  if (!pkijs) return lacks('the time stamp was not checked: install pkijs beside this file');
  const read = await readStamp(pkijs, stamp, statement).catch(() => null);
  if (!read) return (report('the time stamp is not a signed one of this list, round and terms'), notes);
  notes.push(`stamped at ${read.at.toISOString()} by ${JSON.stringify(read.signer.subject)}`);
  if (roots.length === 0) return lacks('name the root certificate of a witness that you trust, with --roots');
  if (!leadsToRoot(read, roots)) return lacks('the witness is no time-stamping authority under one of your roots');
  const chain = chainOf(round?.chain);
  if (chain && !(read.latestMs <= timeOfRound(chain, round.round)))
    return lacks('the list was not stamped before the round');
  return notes;
}

const timeStamping = '1.3.6.1.5.5.7.3.8';

/** Reads a token of RFC 3161. Null, or throws, if it is no signed stamp of this text. */
async function readStamp({ Certificate, ContentInfo, SignedData, TSTInfo }, token, text) {
  const signed = new SignedData({ schema: ContentInfo.fromBER(Uint8Array.from(Buffer.from(token, 'base64'))).content });
  const { encapContentInfo, signerInfos, certificates } = signed;
  const signedType = signerInfos[0].signedAttrs.attributes.find(({ type }) => type === '1.2.840.113549.1.9.3');
  // For any other type of content, pkijs would check the signature, but not the text.
  const types = [encapContentInfo.eContentType, signedType.values[0].getValue()];
  if (!types.every((type) => type === '1.2.840.113549.1.9.16.1.4')) return null;
  const { genTime: at, accuracy, messageImprint } = TSTInfo.fromBER(encapContentInfo.eContent.getValue());
  // SHA-256 or longer. With SHA-1, one stamp could stand for two lists.
  const hashes = [messageImprint.hashAlgorithm, signerInfos[0].digestAlgorithm];
  if (!hashes.every(({ algorithmId }) => /^2\.16\.840\.1\.101\.3\.4\.2\.[123]$/.test(algorithmId))) return null;
  const found = await signed.verify({ signer: 0, data: new TextEncoder().encode(text).buffer, extendedMode: true });
  if (!found.signatureVerified) return null;
  const x509 = (certificate) => new X509Certificate(Buffer.from(certificate.toSchema().toBER()));
  const accuracyMs = (accuracy?.seconds ?? 0) * 1_000 + (accuracy?.millis ?? 0) + (accuracy?.micros ?? 0) / 1_000;
  const latestMs = at.getTime() + Math.max(accuracyMs, 1_000);
  // Some authorities also send attribute certificates.
  const others = certificates.filter((one) => one instanceof Certificate).map(x509);
  return { at, latestMs, signer: x509(found.signerCertificate), others };
}

/** The same roots also stand behind the certificates of web sites, which anybody can get. So the purposes must fit too. */
function leadsToRoot({ at, signer, others }, roots) {
  const wasValid = ({ validFrom, validTo }) => new Date(validFrom) <= at && at <= new Date(validTo);
  const unused = new Set(others.filter(({ ca, keyUsage }) => ca && (keyUsage?.includes(timeStamping) ?? true)));
  for (let last = signer.keyUsage?.join() === timeStamping && signer; last && wasValid(last); unused.delete(last)) {
    const issued = last;
    const isIssuer = (issuer) => issued.checkIssued(issuer) && issued.verify(issuer.publicKey);
    if (roots.some(isIssuer)) return true;
    last = [...unused].find(isIssuer);
  }
  return false;
}

/**
 * Checks by the ledger that no order of a winner has expired before its deadline. Returns a note that counts the winners who lost their
 * unit unpaid within the sale's time to pay, whatever reason the export gives.
 */
function checkTimeToPay(won, { certificate: { policy, raffle }, earlier, operations }, { report, missing }) {
  const stamped = raffle.closing?.timeToPaySeconds ?? 0;
  const atClosing = earlier?.raffle?.digest ? earlier.policy.paymentWindowSeconds : 0;
  const promised = Math.max(policy.paymentWindowSeconds, atClosing, stamped);
  // A merchant can give later winners more time. An export that does not state the shortest time cannot rule this out.
  const shortest = raffle.shortestTimeToPaySeconds ?? 0;
  const early = [];
  let cutShort = 0;
  for (const { id, reason, cause, paidAt } of won) {
    const { heldAt, endedAt } = operations.get(id) ?? {};
    if (endedAt === undefined) continue;
    const seconds = (Date.parse(endedAt) - Date.parse(heldAt)) / 1_000;
    const hasExpired = reason === 'payment-timeout' || ['payment-timeout', 'not-collected'].includes(cause);
    if (hasExpired && !(seconds >= shortest))
      report(`order ${id} is said to have expired, but lost its unit after ${seconds} s of at least ${shortest} s`);
    // The second of slack is for the moment between setting a deadline and writing the ledger.
    else if (hasExpired && seconds < stamped - 1) cutShort += 1;
    if ((paidAt === null || hasExpired) && !(seconds >= promised)) early.push(cause ?? reason ?? 'without a reason');
  }
  if (cutShort > 0)
    missing.push(`${counted(cutShort, 'order')} expired before the ${stamped} s to pay that the closing states`);
  return `winners who lost their unit before their time to pay (${promised} s) was over: ${tally(early)}`;
}

/** Reads the entries of a raffle, and compares them with the list that was published at the closing. */
async function readEntries(dir, certificate, hasTree, report) {
  const { digest, root, entries: count, key } = certificate.raffle;
  const list = createHash('sha256');
  const tree = new MerkleTree();
  const linePattern = hasTree ? /^[0-9a-f]{64} \S+\n$/ : /^[0-9a-f]{32} \S+\n$/;
  const wants = new Map(certificate.items.map(({ itemId }) => [itemId, [{ itemId, quantity: 1 }]]));
  const entries = [];
  const take = ({ account, itemId, number, orderId, out }) => {
    const line = `${account} ${itemId}\n`;
    // Otherwise one entry could contain the line of another one.
    if (!linePattern.test(line) || !wants.has(itemId))
      return report(`entry ${account} of the raffle is not of an account and an item of the sale`);
    if (account <= entries.at(-1)?.account)
      report(`entry ${account} of the raffle is there twice, or not in its place`);
    list.update(line);
    if (hasTree) tree.add(line);
    entries.push({ account, items: wants.get(itemId), number, orderId, out });
  };
  if (certificate.files['entries.ndjson']) await readLines(dir, certificate, 'entries.ndjson', report, take);
  const isPublished = entries.length === count && list.digest('hex') === digest && (!hasTree || tree.root() === root);
  if ((digest || root || key) && !isPublished)
    report(`the list of the raffle is not the one that was published: ${entries.length} entries, ${count} were in it`);
  return entries;
}

/** Computes the root of RFC 9162, section 2.1.1. It keeps only the roots of the complete subtrees so far, largest first. */
class MerkleTree {
  #subtrees = [];
  #leaves = 0;
  #node = (left, right) => sha256(Buffer.from(`01${left}${right}`, 'hex'));

  add(text) {
    let hash = sha256(`\0${text}`);
    for (let leaves = ++this.#leaves; leaves % 2 === 0; leaves /= 2) hash = this.#node(this.#subtrees.pop(), hash);
    this.#subtrees.push(hash);
  }

  root() {
    return this.#leaves === 0 ? sha256('') : this.#subtrees.reduceRight((right, left) => this.#node(left, right));
  }
}

/** Checks that the seed has its published hash, and that the key follows from seed, list and beacon. */
function checkKey({ digest, seed, seedHash, beacon, key }, report) {
  if (!/^[0-9a-f]{64}$/.test(seed) || sha256(Buffer.from(seed, 'hex')) !== seedHash)
    report('the seed of the raffle does not have the hash that was published');
  if (key !== sha256(`${seed}\n${digest}\n${beacon?.randomness ?? ''}`))
    report('the key of the raffle does not follow from its seed, its list and the beacon');
}

/** Checks that the draw used the named round, and that this round was published after all times at which entries could still change. */
function checkRound({ certificate: { raffle, policy }, armedAt }, isProvable, { report, chainOf }) {
  const { entriesCloseAt, closedAt, round, beacon } = raffle;
  if (beacon.chain !== round?.chain || beacon.round !== round.round)
    return report(`the raffle was drawn with round ${beacon.round}, which was not named at the closing`);
  const publishedAt = chainOf(round.chain) ? timeOfRound(chainOf(round.chain), round.round) : Date.parse(round.at);
  // A provable raffle keeps its round if an outage delays the closing. It then gets no stamp in time.
  const closing = isProvable ? entriesCloseAt : closedAt;
  const times = [entriesCloseAt, closing, policy.opensAt, armedAt ?? closing];
  if (!times.every((time) => publishedAt > Date.parse(time)))
    report(`round ${round.round} of the beacon was known before the list of the raffle was closed`);
}

/** The entries by their numbers. These are right if each is there once, and a lower number always has a smaller ticket. */
function inDrawnOrder(entries, ticketOf, report) {
  const places = Array.from(entries, () => null);
  for (const entry of entries)
    if (Number.isInteger(entry.number) && places[entry.number - 1] === null) places[entry.number - 1] = entry;
    else report(`entry ${entry.account} of the raffle has number ${entry.number}, which is taken or does not exist`);
  const drawn = places.filter((entry) => entry !== null);
  let last = '';
  for (const entry of drawn) {
    const ticket = ticketOf(entry);
    if (ticket <= last) report(`number ${entry.number} of the raffle has a smaller ticket than the number before it`);
    last = ticket;
  }
  return drawn;
}

/** Checks that each order with units belongs to an entry of the same account. */
function checkWinners(entries, { orders, operations }, report) {
  const won = new Set();
  for (const { account, orderId } of entries) {
    if (!orders.has(orderId)) continue;
    won.add(orderId);
    if (orders.get(orderId).account !== account)
      report(`order ${orderId} is not of the account of its entry ${account}`);
  }
  for (const id of operations.keys()) if (!won.has(id)) report(`order ${id} got units without an entry in the raffle`);
}

/** How many entries or waitlist entries could not buy, by reason. `refused`: its order got no units. */
const outByReason = (claims, { operations }) =>
  tally(claims.map(({ out, orderId }) => (orderId === null ? out : !operations.has(orderId) && 'refused')));

/** How often each reason is there, as text. */
function tally(reasons) {
  const counts = new Map();
  for (const reason of reasons) if (reason) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  return [...counts].map(([reason, count]) => `${count} ${reason}`).join(', ') || 'none';
}

/**
 * Checks who got the units of a waitlist. Both of its files are in the order of arrival. In `waitlist.ndjson`, the numbers of the
 * waiting line decide, among the entries that had arrived. Returns notes for the reader.
 */
async function checkWaitlist(dir, ledger, report) {
  const file = ['waitlist.ndjson', 'wishes.ndjson'].find((name) => ledger.certificate.files[name]);
  if (!file) return [];
  const followsLine = file === 'waitlist.ndjson';
  const waitlist = [];
  await readLines(dir, ledger.certificate, file, report, ({ number, lineNumber, items, orderId, arrived }) => {
    if (number !== waitlist.length + 1) report(`wish ${number} stands in place ${waitlist.length + 1} of the waitlist`);
    const isWhole = Number.isInteger(lineNumber) && (orderId === null || Number.isInteger(arrived));
    if (followsLine && !isWhole)
      report(`wish ${number} lacks its number in the line, or the count of the wishes that had arrived`);
    waitlist.push({
      number,
      items,
      orderId,
      ...(followsLine && { lineNumber, arrival: waitlist.length + 1, arrived }),
    });
  });
  if (followsLine) waitlist.sort((one, other) => one.lineNumber - other.lineNumber);
  checkSequence('wish', waitlist, ledger, report);
  return [
    `waitlist of ${waitlist.length}, without deleted wishes; out, taken on trust: ${outByReason(waitlist, ledger)}`,
    ...(followsLine
      ? ['the waitlist follows the waiting line; the number of each wish in the line is taken on trust']
      : []),
  ];
}

/**
 * Checks a raffle or a waitlist: nobody got units while a lower number waited that these units would have satisfied. The ledger's order
 * decides, not a clock. A claim waits until its order holds units; if its order was refused, it is left out.
 * @param claims `{ number, items, orderId }`, in the order in which they should be served. If they did not arrive in this order, each has
 * its `arrival`, from 1, and a served one says how many had `arrived` by then
 */
function checkSequence(noun, claims, { orders, operations }, report) {
  /** The claims so far: by first item, then by the units that they want. */
  const waits = new Map();
  const arrivals = claims[0]?.arrival ? claims.length : 1;
  const served = new Set();
  for (const { number, items, orderId, arrival = 1, arrived = 1 } of claims) {
    if (orderId !== null) {
      const ordered = orders.get(orderId)?.items ?? [];
      if (served.has(orderId) || !covers(ordered, items) || !covers(items, ordered))
        report(`${noun} ${number} has order ${orderId}, which is missing, is another one's, or is of other units`);
      served.add(orderId);
      if (!operations.has(orderId)) continue;
    }
    const turn = operations.get(orderId)?.first ?? Infinity;
    const lower = orderId === null ? [] : items.flatMap(({ itemId }) => [...(waits.get(itemId)?.values() ?? [])]);
    const passed = lower
      .flatMap((same) => same.longestOfFirst(arrived))
      .find((other) => other.turn > turn && covers(items, other.items));
    if (passed) report(`entry ${turn} of the ledger serves ${noun} ${number}, while ${noun} ${passed.number} waited`);
    const { itemId } = items[0];
    const units = JSON.stringify(items);
    if (!waits.has(itemId)) waits.set(itemId, new Map());
    if (!waits.get(itemId).has(units)) waits.get(itemId).set(units, new Waits(arrivals));
    waits.get(itemId).get(units).add(arrival, { number, items, turn });
  }
}

/** Finds the claim that waited longest among the first that arrived. It is a Fenwick tree, so a long waitlist takes seconds, not hours. */
class Waits {
  #longest = new Map();

  constructor(arrivals) {
    this.arrivals = arrivals;
  }

  add(arrival, claim) {
    for (let at = arrival; at <= this.arrivals; at += at & -at)
      if (claim.turn > (this.#longest.get(at)?.turn ?? 0)) this.#longest.set(at, claim);
  }

  /** Returns a few claims, of which one waited longest. */
  longestOfFirst(count) {
    const found = [];
    for (let at = Math.min(Math.trunc(count), this.arrivals); at > 0; at -= at & -at) found.push(this.#longest.get(at));
    return found.filter(Boolean);
  }
}

/** Whether `units` contain all of `wanted`. */
const covers = (units, wanted) =>
  wanted.every(({ itemId, quantity }) => units.some((item) => item.itemId === itemId && item.quantity >= quantity));

/**
 * Checks the round of the public beacon in the draw; its signature only for a trusted chain, and if the
 * package @noble/curves can be found.
 */
async function checkBeacon({ beacon }, { report, unchecked, missing, chainOf }) {
  if (!beacon) {
    missing.unshift('it had no beacon, so the platform could have known its result');
    return 'without a public beacon, so it cannot be proven';
  }
  const { chain, round, randomness } = beacon;
  const signature = Uint8Array.from(Buffer.from(beacon.signature, 'hex'));
  if (sha256(signature) !== randomness) report(`the randomness of the draw is not that of round ${round}`);
  // In another spelling, drand's chain would pass as an unknown one, and escape its checks.
  if (!isHash(chain)) {
    report('the chain of the beacon is not named by 64 hex digits in lower case');
    return 'with a round of no valid chain';
  }
  if (!chainOf(chain)) {
    missing.push('the chain of its beacon is not one that you trust');
    unchecked.push('the signature and the time of the round');
    return `with round ${round} of the unknown chain ${chain}, whose signature was not checked: the platform may have invented it`;
  }
  const { bls12_381: bls } = await import('@noble/curves/bls12-381.js').catch(() => ({}));
  if (!bls) {
    missing.push('the signature of the round was not checked');
    unchecked.push('the signature of the round');
    return `with a round whose signature was not checked: compare https://api.drand.sh/${chain}/public/${round} with the randomness ${randomness}, or install @noble/curves beside this file`;
  }
  const number = Buffer.alloc(8);
  number.writeBigUInt64BE(BigInt(round));
  const digest = Uint8Array.from(createHash('sha256').update(number).digest());
  const message = bls.shortSignatures.hash(digest, 'BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_');
  let isSigned = false;
  try {
    isSigned = bls.shortSignatures.verify(
      signature,
      message,
      Uint8Array.from(Buffer.from(chainOf(chain).public_key, 'hex')),
    );
  } catch {} // These bytes are no signature at all.
  if (!isSigned) report(`round ${round} of the draw is not signed by the public beacon`);
  return isSigned ? `with round ${round} of the public beacon` : 'with a round that the public beacon has not signed';
}

function readCertificate(file) {
  if (!existsSync(file)) throw new Unreadable(`there is no ${file}`);
  let certificate;
  try {
    const bytes = readFileSync(file);
    certificate = JSON.parse(decoderFor(bytes).decode(bytes));
  } catch {
    throw new Unreadable(`${file} is no JSON`);
  }
  if (!formats.includes(certificate?.format))
    throw new Unreadable(`${file} is no ${formats.at(-1)} or earlier: a later format needs a newer verifier`);
  const isWhole =
    typeof certificate.saleId === 'string' &&
    Array.isArray(certificate.items) &&
    certificate.chain &&
    certificate.policy?.limits &&
    areProductLimits(certificate.policy.limits.products ?? []) &&
    fileNames.every((name) => certificate.files?.[name]);
  if (!isWhole) throw new Unreadable(`${file} lacks a part`);
  return certificate;
}

const areProductLimits = (products) =>
  Array.isArray(products) && products.every((one) => Number.isInteger(one?.limit) && Array.isArray(one.itemIds));

/** Editors and shells of Windows may have saved a file in UTF-16. The decoder also removes a byte-order mark. */
const decoderFor = ([first, second]) => {
  if (first === 0xfe && second === 0xff) return new TextDecoder('utf-16be');
  return new TextDecoder(first === 0xff && second === 0xfe ? 'utf-16le' : 'utf-8');
};

/**
 * Passes each line of a file to `take`, and compares the lines with the digest in the certificate. Git, mail programs and editors
 * change line ends, byte-order marks, and blanks at the ends of lines. These prove nothing, so they are not compared.
 */
async function readLines(dir, certificate, name, report, take) {
  const file = path.join(dir, name);
  if (!existsSync(file)) throw new Unreadable(`there is no ${file}`);
  const digest = createHash('sha256');
  let lines = 0;
  let bytes = 0;
  let rest = '';
  let decoder = null;
  const takeLine = (line, isLast) => {
    lines += 1;
    let row = null;
    try {
      row = JSON.parse(line);
    } catch {} // Reported with the rows that are no objects.
    if (row === null || typeof row !== 'object')
      return report(isLast ? `${name} ends within a line` : `${name}, line ${lines}: not readable`);
    try {
      take(row);
    } catch {
      report(`${name}, line ${lines}: lacks a part`);
    }
  };
  const takeText = (text, isLast = false) => {
    const found = (rest + text).split(/[\r\n]+/);
    rest = isLast ? '' : found.pop();
    for (const line of found.map((each) => each.trimEnd()).filter((each) => each !== '')) {
      digest.update(`${line}\n`);
      bytes += Buffer.byteLength(line) + 1;
      takeLine(line, isLast);
    }
  };
  for await (const chunk of createReadStream(file)) {
    decoder ??= decoderFor(chunk);
    takeText(decoder.decode(chunk, { stream: true }));
  }
  takeText(decoder?.decode() ?? '', true);
  const stated = certificate.files[name];
  if (stated.lines !== lines || stated.bytes !== bytes || stated.sha256 !== digest.digest('hex'))
    report(
      `${name} is not the file of the certificate: ${counted(lines, 'line')}, ${bytes} bytes; by the certificate ${counted(stated.lines, 'line')}, ${stated.bytes} bytes, or as many with another content`,
    );
}

/** Reads a file that the person who checks has brought. */
function readTrusted(file, what, parse) {
  try {
    return parse(readFileSync(file, 'utf8'));
  } catch (error) {
    throw new Unreadable(error.code === 'ENOENT' ? `there is no ${file}` : `${file} is not ${what}`);
  }
}

const readRoots = (file) =>
  readTrusted(file, 'one or more certificates in PEM', (text) =>
    text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g).map((pem) => new X509Certificate(pem)),
  );

const readChain = (file) =>
  readTrusted(file, 'the JSON that a server of drand returns at /CHAIN/info', (text) => {
    const chain = JSON.parse(text);
    const hasTimes = Number.isInteger(chain.genesis_time) && Number.isInteger(chain.period) && chain.period > 0;
    if (!isHash(chain.hash) || !/^[0-9a-f]{192}$/.test(chain.public_key) || !hasTimes) throw new TypeError(file);
    return chain;
  });

/**
 * The audited party writes the export. With line breaks, terminal codes, or blanks up to the screen's edge, its values could forge or
 * hide the verdict. So a line has only single spaces and visible characters, and all others are escaped.
 */
const visible = (line) =>
  line.replace(/(?<= ) |(?! )[\p{C}\p{Z}\p{DI}\u2800]/gu, (sign) => `\\u{${sign.codePointAt(0).toString(16)}}`);
const print = (line) => console.log(visible(line));

/** A value that begins a line is quoted unless it is an id, so that it cannot pass for a verdict. */
const asId = (value) => (/^[\w.-]+$/.test(value) && !/^verified/i.test(value) ? value : JSON.stringify(value));

async function main(given) {
  const args = given.filter((arg) => arg !== '--require-proof');
  const needsProof = args.length < given.length;
  const take = (option) => (args.includes(option) ? [args.splice(args.indexOf(option), 2)[1], ...take(option)] : []);
  const options = ['--earlier', '--with', '--roots', '--chain'].map(take);
  const [earlier, sessions, roots, chains] = options;
  if (args.length !== 1 || earlier.length > 1 || options.flat().includes(undefined) || args[0].startsWith('-'))
    throw new Unreadable(`say what: ${usage}`);
  const trusted = { roots: roots.flatMap(readRoots), chains: chains.map(readChain) };
  const result = await verify(args[0], earlier[0], sessions, trusted);
  const { findings, certificate, fates, draw, versions, notes, unchecked, isProven } = result;
  const lines = Object.entries(certificate.files).map(
    ([name, { lines }]) => `${lines} ${lines === 1 ? singular(name) : name.replace('.ndjson', '')}`,
  );
  print(
    `sale ${certificate.saleId} as of ${certificate.exportedAt}: ${lines.join(', ')}; chain head ${certificate.chain.head}`,
  );
  if (draw) print(`draw of ${counted(certificate.line.joined, 'account')}, list ${certificate.line.digest}: ${draw}`);
  for (const note of notes) print(note);
  if (versions.length > 0) print(versions.join(', '));
  for (const { itemId, stock, free, held, sold, burned } of fates.slice(0, 40))
    print(
      `${asId(itemId)}: ${counted(stock, 'unit')} put in = ${free} free + ${held} held + ${sold} sold + ${burned} burned`,
    );
  for (const finding of findings) print(`- ${finding}`);
  if (findings.length === findingsMax) print('- and perhaps more');
  const verified = unchecked.length === 0 ? 'verified' : `verified, except for ${unchecked.join(', and ')}`;
  print(findings.length === 0 ? verified : `NOT verified: ${counted(findings.length, 'finding')}`);
  if (findings.length > 0) return 1;
  if (!needsProof || isProven) return 0;
  print(`NOT proven, as --require-proof demands${certificate.raffle ? '' : ': the sale is no raffle'}`);
  return 1;
}

/** Whether Node was started with this file, by any of its names. Otherwise another program has imported it. */
const isStarted = () =>
  existsSync(process.argv[1] ?? '') && realpathSync(process.argv[1]) === realpathSync(fileURLToPath(import.meta.url));

if (isStarted()) {
  try {
    process.exitCode = await main(process.argv.slice(2));
  } catch (error) {
    console.error(visible(`cannot verify: ${error.message}`));
    process.exitCode = 2;
  }
}
