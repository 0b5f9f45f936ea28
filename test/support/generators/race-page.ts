/** The tables of apps/order/src/payment/race/payment-race.ts, as that file exports them. */
export interface RaceTables {
  raceActions: Record<string, string>;
  earlyOutcomes: Record<string, { action: string; status: number; when: string }>;
  orderEvents: readonly string[];
  raceStates: readonly string[];
  paymentRace: Record<string, Record<string, string>>;
  paymentEvents: readonly string[];
  paymentSteps: Record<string, Record<string, string>>;
}

/** The text of docs/reference/payment-race.md. */
export function racePage(tables: RaceTables): string {
  const { raceActions, earlyOutcomes, orderEvents, raceStates, paymentRace, paymentEvents, paymentSteps } = tables;
  return [
    '# The payment race',
    '',
    'What the order service does with each notice of a payment provider, in each state of the order. `npm run docs` generates this page from',
    '[payment-race.ts](../../apps/order/src/payment/race/payment-race.ts), which the service itself uses. Tests play each action against Postgres, and check that this page is current.',
    'What buyers and staff see: [payments.md](../build/payments.md#cases).',
    '',
    '## 1. Checks before looking at the order',
    '',
    'In the order of the checks. The result is the same in every state of the order, and the order does not change.',
    '',
    table(
      ['result', 'when', 'action', 'HTTP status'],
      Object.entries(earlyOutcomes).map(([kind, row]) => [code(kind), row.when, code(row.action), String(row.status)]),
    ),
    '',
    '## 2. The payment',
    '',
    'State × event → next state. A dot means `old-news` (section 1). `authorised` changes no state: the money is reserved but not yet ours, the payment stays live, and closing it voids the authorisation.',
    '',
    table(
      ['payment', ...paymentEvents],
      Object.entries(paymentSteps).map(([state, row]) => [
        code(state),
        ...paymentEvents.map((event) => (row[event] ? code(row[event]) : '·')),
      ]),
    ),
    '',
    '## 3. The order',
    '',
    'State of the order × event of one of its payments → action. `refunded`: the payment that pays the order; `extra-refunded`: any other.',
    '',
    table(
      ['order', ...orderEvents],
      raceStates.map((state) => [code(state), ...orderEvents.map((event) => code(paymentRace[state]![event]!))]),
    ),
    '',
    '## Actions',
    '',
    table(
      ['action', 'what it does'],
      Object.entries(raceActions).map(([action, text]) => [code(action), text]),
    ),
    '',
  ].join('\n');
}

const code = (text: string): string => `\`${text}\``;

const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |`).join('\n');
