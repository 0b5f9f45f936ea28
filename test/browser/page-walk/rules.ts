import type { Reservation } from '@floodgate/client';
import { words } from './buyer.js';
import type { Screen } from './screen.js';

export const rules = {
  pay: 'a buyer who holds a reservation sees how to pay within five seconds of being online',
  press: 'no press is without an effect or a message',
  agree: 'no two sentences contradict each other',
  queue: 'a first-come sale never mentions a queue or a waitlist',
  once: 'nothing is ordered twice',
  end: 'a buyer who does what the page says gets the chosen size, and reads that it is paid',
  error: 'no script throws an error',
};

export class Violation extends Error {
  constructor(rule: keyof typeof rules, detail: string) {
    super(`${rules[rule]}: ${detail}`);
  }
}

const gone = /is sold out|^Sold out\./m;
const toPay = /^You got it!|^Time left to pay/m;
const logIn = /^Log in(,| to)|Your login has expired|^Please log in/m;
const waiting = /(people are|person is) ahead of you|Places are assigned at random|Getting your result|on the waitlist/;

/** No screen may have a text of the first column with one of the others. The buyer of a walk wants only one order. */
const contradictions: readonly (readonly [RegExp, ...RegExp[]])[] = [
  [words.promise, gone, words.reserved, words.paid, logIn],
  [words.reserved, gone, waiting, logIn, /We couldn't confirm your order yet/],
  [toPay, words.paid, /payment is being confirmed/, /Order cancelled/],
  [/^Coming soon|hasn't opened yet/m, words.reserved, /^Open now|The sale is open/m],
  [gone, /Getting your result/],
  [/^Log out/m, logIn],
];

export function contradictionIn({ text }: Screen): string | null {
  const lineWith = (pattern: RegExp): string | undefined => text.split('\n').find((line) => pattern.test(line));
  for (const [one, ...others] of contradictions) {
    const other = one.test(text) && others.find((pattern) => pattern.test(text));
    if (other) return `"${lineWith(one)}" and "${lineWith(other)}"`;
  }
  return null;
}

/** A clock that ticks is no effect. A press that fails again leaves its message as it is. */
export function showsEffect(before: Screen, after: Screen): boolean {
  const essence = (screen: Screen): string => JSON.stringify({ ...screen, text: screen.text.replaceAll(/\d+/g, '') });
  return essence(before) !== essence(after) || words.failure.test(after.text);
}

/** The buyer's one reservation. The platform itself releases one whose units an operator has just removed. */
export function onlyOne(reservations: readonly Reservation[]): Reservation | undefined {
  const held = reservations.filter(({ state }) => state !== 'RELEASED');
  if (held.length > 1) throw new Violation('once', held.map(({ id, state }) => `${id} is ${state}`).join(', '));
  return held[0];
}
