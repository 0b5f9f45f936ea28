import type { Reservation, ReservationItem, Schemas } from '../types.js';
import { FakeQueue, type FakeSale } from './fake-queue.js';
import { problem, type Sent } from './scripted-client.js';

const sizes = ['42', '47'];
const inMinutes = (count: number): string => new Date(Date.now() + count * 60_000).toISOString();

/** The gateway of an open sale with two sizes. It gets a queue with the first entry. */
export class FakeDrop implements FakeSale {
  readonly sale = {
    id: 'S1',
    opensAt: inMinutes(-1),
    closesAt: inMinutes(60),
    limits: { perAccount: 2 },
    items: sizes.map((id) => ({ id, title: id, price: { amount: 1_000, currency: 'EUR' } })),
  } as Schemas['SaleDescription'];
  readonly stock: FakeSale['stock'] = { state: 'OPEN', items: sizes.map((id) => ({ id, remaining: 5, unpaid: 0 })) };
  readonly orders: Partial<Reservation>[] = [];
  queue: FakeQueue | undefined;

  postpone(minutes: number): void {
    this.sale.opensAt = inMinutes(minutes);
    this.stock.state = 'ARMED';
  }

  reserve(items: ReservationItem[]): { reservationId: string } {
    const number = this.orders.length + 1;
    this.orders.push({ id: `R${number}`, saleId: 'S1', items, number, state: 'ORDERED', version: 1, terminal: false });
    return { reservationId: `R${number}` };
  }

  answer({ path, method, account, body }: Sent): unknown {
    const last = path.split('/').at(-1);
    if (last === 'time') return { now: inMinutes(0) };
    if (last === 'description') return this.sale;
    if (last === 'stock') return { ...this.stock, queue: this.queue?.progress(this) };
    if (last === 'entry-token') return { token: 't' };
    if (last === 'challenge') return { puzzle: 1 };
    if (last === 'payment') return { state: 'none' };
    if (last === 'reservations') return method === 'POST' ? this.reserve(body.items) : { items: this.orders };
    if (last !== 'queue-entry') return this.orders.find(({ id }) => id === last) ?? problem(503, 'OVERLOADED');
    const answer = (this.queue ??= new FakeQueue()).answer(this, method, account!, body);
    return 'code' in answer ? problem(answer.code === 'NOT_FOUND' ? 404 : 409, answer.code as string, answer) : answer;
  }
}
