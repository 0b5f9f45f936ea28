import { addUnits, isOver, sum } from '../records.js';
import type { Product, Session } from '../records.js';
import { keptOf, owedOf, toShip } from '../fate.js';
import { outcomeOf, type Scene } from '../purchase.js';
import { awaited, demand } from '../waiting.js';
import { creditUnits, hasOpenWithdrawal } from '../buyer-withdrawals.js';
import { hourMs, newCodes, timeOf, uploadCodes, withoutSecondPerson, type World } from '../world.js';
import { act, openSessions, pick } from './act.js';

const lastSession = ({ records }: World): Session => records.sessions.at(-1)!;
/** Codes are uploaded to the last session, because it passes none on. */
export const vouchers = (world: World): Product[] =>
  isOver(lastSession(world)) ? [] : world.records.products.filter(({ kind }) => kind === 'voucher');
const placeOf = (session: Session, product: Product): string[] => [session.id, session.itemIds.get(product)!];
/** Acts that end the selling wait for some orders, or the rest of the walk would have nothing to do. */
const afterOrders = (count: number) => (world: World) =>
  world.records.orders.length < count ? [] : openSessions(world);

export const saleActs = [
  act({
    does: 'an operator changes the stock of %',
    weight: 4,
    sends: ['changeStock', 'importCodes'],
    on: openSessions,
    async play(scene, session, die) {
      const product = pick(scene.records.products, Math.floor(die / 4));
      const delta = pick([1, 2, 1, -1], die);
      const at = placeOf(session, product);
      if (product.kind === 'voucher' && scene.features.codes === 'exact' && delta > 0)
        await uploadCodes(scene.caller, scene, at, newCodes(product, delta));
      const response = await scene.caller.send(scene.cast.operator, 'changeStock', {
        at,
        body: { delta, reason: 'Walk' },
      });
      if (response.isAccepted) addUnits(session, product, delta);
      return `${delta} ${product.name}, ${outcomeOf(response)}`;
    },
  }),
  act({
    does: 'an operator counts the shelf, and finds enough of %',
    weight: 1,
    sends: ['setInventory'],
    on: ({ records }) => records.products.filter(({ kind }) => kind === 'goods'),
    play: async ({ caller, cast }, { skuId }) =>
      outcomeOf(await caller.send(cast.operator, 'setInventory', { at: [skuId], body: { units: 100 } })),
  }),
  act({
    does: 'an operator pauses %, and resumes it',
    weight: 1,
    sends: ['pauseSale', 'resumeSale'],
    on: openSessions,
    async play({ caller, cast }, session) {
      await caller.send(cast.operator, 'pauseSale', { at: [session.id] });
      return outcomeOf(await caller.send(cast.operator, 'resumeSale', { at: [session.id] }));
    },
  }),
  act({
    does: 'an operator closes %, so that the next session gets its units',
    weight: 5,
    sends: ['closeSale'],
    on: (world) => afterOrders(2)(world).filter((session) => session !== lastSession(world)),
    async play(scene, session) {
      await close(scene, session);
      return passesUnitsOn(scene) ? untilPassedOn(scene, session) : 'no session takes them';
    },
    isAlone: true,
  }),
  act({
    does: 'an operator closes %',
    weight: 0.3,
    sends: ['closeSale'],
    on: afterOrders(3),
    play: (scene, session) => close(scene, session),
    isAlone: true,
  }),
  act({
    does: 'an operator withdraws %',
    weight: 0.8,
    sends: ['withdrawSale'],
    on: afterOrders(2),
    async play(scene, session, die) {
      const outcome = await withdraw(scene, session);
      if (die % 2 === 0) await untilShopOrdersEnd(scene, session);
      return outcome;
    },
    // Its job runs later, and otherwise races with the next acts, unless a buyer has withdrawn too.
    isAlone: true,
  }),
  act({
    does: 'the merchant closes % without an operator',
    weight: 0.2,
    sends: ['allowSelfPublishing', 'closeSale', 'forbidSelfPublishing'],
    on: afterOrders(3),
    play: (scene, session) =>
      withoutSecondPerson(scene.caller, scene, () => close(scene, session, scene.cast.merchant)),
    isAlone: true,
  }),
  act({
    does: 'the merchant withdraws % without an operator',
    weight: 0.3,
    sends: ['allowSelfPublishing', 'withdrawSale', 'forbidSelfPublishing'],
    on: afterOrders(2),
    play: (scene, session) =>
      withoutSecondPerson(scene.caller, scene, () => withdraw(scene, session, scene.cast.merchant)),
    isAlone: true,
  }),
  act({
    does: 'the merchant moves a code for % from a draft into the sale',
    weight: 2,
    sends: ['copySale', 'importCodes', 'moveCodes', 'deleteSale'],
    on: vouchers,
    async play(scene, product) {
      const { caller, cast } = scene;
      const [saleId, itemId] = placeOf(lastSession(scene), product);
      const body = { opensAt: timeOf(Date.now() + 24 * hourMs), closesAt: timeOf(Date.now() + 25 * hourMs) };
      const draft = await caller.must(cast.merchant, 'copySale', {
        at: [saleId!],
        body: { ...body, units: 'planned' },
      });
      const at = [draft.id, draft.items.find(({ skuId }: any) => skuId === product.skuId).id];
      await uploadCodes(caller, scene, at, newCodes(product, 1));
      await caller.must(cast.merchant, 'moveCodes', { at, body: { to: { saleId, itemId } } });
      await caller.must(cast.merchant, 'deleteSale', { at: [draft.id] });
      return 'done';
    },
    isAlone: true,
  }),
  act({
    does: 'the merchant uploads all codes for % again',
    weight: 1,
    sends: ['importCodes'],
    on: vouchers,
    play: uploadAgain,
    isAlone: true,
  }),
  act({
    does: 'the merchant removes the unsold codes for %, and uploads all codes again',
    weight: 1,
    sends: ['removeCodes', 'importCodes'],
    on: (world) => (world.features.codes === 'spare' && world.records.sessions.length === 1 ? vouchers(world) : []),
    async play(scene, product) {
      const at = placeOf(lastSession(scene), product);
      await scene.caller.must(scene.cast.merchant, 'removeCodes', { at });
      return outcomeOf(await uploadCodes(scene.caller, scene, at, product.codes));
    },
    isAlone: true,
  }),
  act({
    does: 'the merchant lets refunded codes for % be sold again',
    weight: 1,
    sends: ['setCodePolicy'],
    on: (world) => vouchers(world).filter(({ resellsCodes }) => !resellsCodes),
    async play(scene, product) {
      product.resellsCodes = true;
      const request = { at: placeOf(lastSession(scene), product), body: { onRefund: 'return' } };
      return outcomeOf(await scene.caller.send(scene.cast.merchant, 'setCodePolicy', request));
    },
    isAlone: true,
  }),
];

export const passesUnitsOn = ({ features }: World): boolean => features.stock !== 'own';

export async function uploadAgain(scene: Scene, product: Product): Promise<string> {
  const { body } = await uploadCodes(scene.caller, scene, placeOf(lastSession(scene), product), product.codes);
  demand(body.added === 0, 'the merchant has each code once', `the same file adds ${body.added} codes`);
  return 'nothing is added';
}

async function withdraw(scene: Scene, session: Session, by = scene.cast.operator): Promise<string> {
  const { caller, cast, records } = scene;
  const waiting = records.orders.filter((order) => order.session === session && hasOpenWithdrawal(order));
  const refunded = waiting.map((order) => new Map(order.items.map((item) => [item, toShip(order, item)])));
  session.isWithdrawn = true;
  await caller.must(by, 'withdrawSale', { at: [session.id] });
  for (const [at, order] of waiting.entries()) {
    creditUnits(order, refunded[at]!);
    await caller.until(async () => {
      const { lines, money } = await caller.read(cast.merchant, 'getStaffOrder', { at: [order.id] });
      const isDone =
        money.kept.amount === keptOf(order) &&
        order.items.every((item, index) => lines[index].owed === owedOf(order, item));
      awaited(isDone, 'a withdrawn sale refunds what it owes', order.name);
    });
  }
  return 'done';
}

/** Until then, the shop's confirmation can overtake the withdrawal, and sells the order. */
async function untilShopOrdersEnd({ caller, cast, records }: Scene, session: Session): Promise<void> {
  for (const order of records.orders.filter((one) => one.session === session && one.placement))
    await caller.until(async () => {
      const { state } = await caller.read(cast.merchant, 'getStaffOrder', { at: [order.id] });
      awaited(state !== 'ORDERED', 'a withdrawn sale cancels its unpaid orders', order.name);
    });
}

async function close({ caller, cast }: Scene, session: Session, by = cast.operator): Promise<string> {
  session.isClosed = true;
  await caller.must(by, 'closeSale', { at: [session.id] });
  return 'done';
}

/** Waits for the job, so that the next acts meet units that were passed on. Vouchers without a code stay. */
async function untilPassedOn(scene: Scene, session: Session): Promise<string> {
  const { caller, cast, features, records } = scene;
  const moving = records.products.filter(({ kind }) => kind === 'goods' || features.codes === 'spare');
  if (isOver(lastSession(scene))) return 'no session follows';
  return caller.until(async () => {
    const { items } = await caller.read(cast.auditor, 'auditSale', { at: [session.id] });
    const left = sum(
      moving.map((one) => items.find(({ itemId }: any) => itemId === session.itemIds.get(one)).available),
    );
    const next = await caller.read(cast.merchant, 'getAdminSale', { at: [lastSession(scene).id] });
    const { ownUnits } = lastSession(scene);
    const hasGrown = records.products.some((product, at) => next.items[at].quota > ownUnits.get(product)!);
    awaited(left === 0 || hasGrown, 'units that are left go to the next session', `${left} stay`);
    return 'done';
  });
}
