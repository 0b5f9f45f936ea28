import { measurePrograms, type Program } from '../program.js';
import { keyFigure, extraOf, type Comparison } from './comparison.js';

/** The reservations in a message. A gateway sends 128 as soon as so many wait for a lane. */
const subjects: Readonly<Record<string, number>> = { '1 a message': 1, '16 a message': 16, '128 a message': 128 };
const perCore = 'reservations a second on one core of the broker';

/**
 * Measures where the single queue `order.place-order` ends. A queue is one process of the broker, so it can use one core. The figure
 * counts all of the broker's CPU time, also that of connections and channels, which can use other cores.
 */
export const queue: Comparison = {
  name: 'queue',
  title: 'Reservations through the queue order.place-order, with confirms and acknowledgements, nothing behind it',
  operation: 'reservation',
  subjects: Object.keys(subjects),
  figures: 'CPU time of the broker, and the rate that is calculated from it',
  programs: true,
  // Eight and sixteen cores of Postgres, at 74 µs an order.
  keyFigures: [keyFigure(`${perCore}, 128 a message`, extraOf('128 a message', perCore))],
  async measure(arena, subject, options) {
    const { rabbitmq } = arena.servers;
    const batch = subjects[subject]!;
    const env = { AMQP_URL: rabbitmq.url, NAMESPACE: 'bench-queue', BATCH_SIZE: String(batch) };
    const program = (name: string): Program => ({ name, env });
    const measured = await measurePrograms(
      { asks: program('queue-sender'), answers: [program('queue-consumer')], servers: { rabbitmq: rabbitmq.pid } },
      options,
    );
    const reservationUs = measured.cpuUs['rabbitmq']! / measured.operations;
    return { ...measured, extra: { 'µs a message': reservationUs * batch, [perCore]: 1e6 / reservationUs } };
  },
};
