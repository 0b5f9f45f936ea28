import { json, responseOf } from '../test-kit/reply.js';
import { route } from '../test-kit/routes.js';
import { inSeconds } from '../test-kit/sample-sale.js';
import { ScriptedSale } from '../test-kit/scripted-sale.js';
import { problem, type Sent } from './scripted-client.js';

/** The scripted gateway for tests that change its data directly. It has two sizes and a puzzle, but no event stream. */
export class FakeDrop extends ScriptedSale {
  constructor() {
    super({ items: ['42', '47'].map((id) => ({ id, price: { amount: 1_000, currency: 'EUR' } })) });
  }

  postpone(minutes: number): void {
    this.sale.opensAt = inSeconds(minutes * 60);
    this.stock.state = 'ARMED';
  }

  answer(request: Sent): Response {
    if (request.path.endsWith('/events')) return problem(503, 'OVERLOADED');
    return responseOf(request.path.endsWith('/challenge') ? json({ puzzle: 1 }) : route(this, request));
  }
}
