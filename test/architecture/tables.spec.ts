import { describe, expect, it } from '@jest/globals';
import { saleTransitions, storedSaleStates } from '@floodgate/contracts';

interface SagaStep {
  name: string;
  undo?: unknown;
}
interface Transitions {
  orderStates: readonly string[];
  firstStates: readonly string[];
  orderTransitions: Record<string, readonly string[]>;
}

// Imported by a variable name, so that the compiler does not include the apps in this project.
const load = (path: string): Promise<any> => import(path);
const { PurchaseSaga } = await load('../../apps/order/src/purchase/place-order/purchase.saga.ts');
const order: Transitions = await load('../../apps/order/src/purchase/order/order-transitions.ts');
// Only the table is checked, so its dependencies can be empty.
const steps: SagaStep[] = new PurchaseSaga({}, {}, {}, {}, {}).steps;

describe('the purchase saga', () => {
  it('has an undo for each step before the point of no return, and for none after it', () => {
    expect(sagaErrors(steps)).toEqual([]);
  });

  it('waits for the payment, and then marks the order as paid at the point of no return', () => {
    const pivot = steps.findIndex((step) => !step.undo);
    expect(steps.slice(pivot - 1, pivot + 1).map((step) => step.name)).toEqual(['await payment', 'mark paid']);
  });
});

describe('states', () => {
  it('of an order are known and reachable', () => {
    expect(stateErrors(order.orderStates, order.firstStates, order.orderTransitions)).toEqual([]);
  });

  it('of a sale are known and reachable', () => {
    const moves: Record<string, string[]> = { APPROVED: ['ARMED'] };
    for (const { from, to } of Object.values(saleTransitions)) {
      // OPEN is not stored: an ARMED sale is open once its opening time has passed.
      for (const state of from as readonly string[]) (moves[state === 'OPEN' ? 'ARMED' : state] ??= []).push(to);
    }
    expect(stateErrors(storedSaleStates, ['DRAFT'], moves)).toEqual([]);
  });
});

function sagaErrors(table: readonly SagaStep[]): string[] {
  const pivot = table.findIndex((step) => !step.undo);
  if (pivot < 0) return ['no point of no return'];
  return table
    .slice(pivot)
    .filter((step) => step.undo)
    .map((step) => `${step.name}: an undo after the point of no return`);
}

function stateErrors(
  states: readonly string[],
  first: readonly string[],
  moves: Record<string, readonly string[]>,
): string[] {
  const reached = new Set(first);
  for (const state of reached) for (const next of moves[state] ?? []) reached.add(next);
  const named = new Set([...first, ...Object.keys(moves), ...Object.values(moves).flat()]);
  return [
    ...states.filter((state) => !reached.has(state)).map((state) => `${state}: cannot be reached`),
    ...[...named].filter((state) => !states.includes(state)).map((state) => `${state}: unknown`),
  ];
}
