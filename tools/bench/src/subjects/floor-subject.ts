import { signToken } from '@floodgate/scenario/buyers/sign-token.js';
import type { Roots } from '../process-cpu.js';
import { addressOf, buyersMax, grabsInTurn, type Offering, type Subject } from './subject.js';

/** Has the length of a real entry token. */
const entryToken = `et2.${'k'.repeat(8)}.${'p'.repeat(80)}.${'s'.repeat(43)}`;

/** A bare HTTP server that gets the same requests and has no logic. Its cost is the minimum for every subject. */
export class FloorSubject implements Subject {
  readonly name = 'floor';

  constructor(
    readonly roots: Roots,
    private readonly origin: URL,
  ) {}

  offer(units: number): Promise<Offering> {
    const { origin } = this;
    const content = JSON.stringify({ entryToken, items: [{ itemId: 'Floor1-1', quantity: 1 }] });
    const path = units === 0 ? '/early' : '/v1/sales/Floor1/reservations';
    const grabs = Array.from({ length: buyersMax }, (_, nth) => {
      const token = signToken('unused', `bench-${nth}`, ['buyer']);
      return { path, token, from: addressOf(nth), body: () => content };
    });
    return Promise.resolve({ origin, request: grabsInTurn(origin, grabs), persisted: null });
  }
}
