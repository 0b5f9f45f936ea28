import { grab, pay } from '../subjects/one-purchase.js';
import { crowd, goods, type Sale, type Shop, type Terms } from './shop.js';

/** What the sale's overview counts, such as `paid`. */
export const totalsOf = async (shop: Shop, { id }: Sale) =>
  (await shop.as('merchant').call('getSaleOverview', { path: { id } })).total;

/** Buyer `nth` joins the queue for one of its items. */
export const join = (shop: Shop, { id, items }: Sale, nth: number) =>
  shop.buyer(nth).call('putQueueEntry', {
    path: { saleId: id },
    body: { items: [{ itemId: items[nth % items.length]!.id, quantity: 1 }] },
  });

/** Reserves one unit of an item in a first-come sale. @returns the order's ID */
export function reserve(shop: Shop, { id, items }: Sale, account: string, item: number): Promise<string> {
  return grab(shop.stage, { id, items: [items[item % items.length]!] }, account);
}

/** Opens a first-come sale, in which that many buyers order and pay. */
export async function paidSale(
  shop: Shop,
  count: number,
  terms: Partial<Terms> = {},
): Promise<{ sale: Sale; orderIds: string[] }> {
  const sale = await shop.publish({ firstCome: true, items: goods(50, count), ...terms });
  const orderIds = await crowd(count, (nth) => reserve(shop, sale, shop.accountOf(nth), nth));
  await shop.until('the orders', async () => (await totalsOf(shop, sale)).awaitingPayment === count);
  await crowd(count, (nth) => checkOut(shop, sale, nth, orderIds[nth]!));
  await shop.until('the payments', async () => (await totalsOf(shop, sale)).paid === count);
  return { sale, orderIds };
}

/** Buyer `nth` gives an address if the sale asks for one, and pays. */
export async function checkOut(shop: Shop, sale: Sale, nth: number, id: string): Promise<void> {
  const buyer = shop.buyer(nth);
  if (sale.recipient === 'address') await buyer.call('setRecipient', { path: { id }, body: addressOf(nth) });
  await pay(shop.stage, shop.accountOf(nth), id);
}

/** Everyone has the same first name, and a family name of their own. */
export function addressOf(nth: number) {
  const letters = String(nth).replaceAll(/\d/g, (digit) => 'aeioubdklm'[Number(digit)]!);
  const place = { lines: [`${nth + 1} Mill Lane`], city: 'Leeds', postalCode: 'LS1 4AP', country: 'GB' };
  return { name: `Robin Har${letters}son`, ...place };
}
