/** The characters of an id, without regard to case. The first four are those with which an id can end. */
const characters = 'agqwbcdefhijklmnoprstuvxyz0123456789-_';

/**
 * The number of an order for people, such as `204-881-537`. It has only digits, so that it can be read on the phone in any language.
 * It is the end of the order's id in other characters, and gives no access to the order.
 */
export function orderNumber(id: string): string {
  const end = id.slice(-6).toLowerCase().split('');
  const value = end.reduceRight((sum, one) => sum * characters.length + Math.max(0, characters.indexOf(one)), 0);
  return String(100_000_000 + value).replace(/\B(?=(\d{3})+$)/g, '-');
}
