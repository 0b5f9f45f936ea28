import { cpuPerOperation, perSecond } from '../measurement.js';
import { measurePrograms, type Program } from '../program.js';
import { atLeast, times, type Comparison } from './comparison.js';

const subjects: Readonly<Record<string, { asks: string; answers: string }>> = {
  floodgate: { asks: 'hop-asker', answers: 'hop-answerer' },
  'Nest send': { asks: 'nest-asker', answers: 'nest-answerer' },
};

/** Measures only the request from gateway to seckill and its answer, with 256 concurrent requests and no other logic. */
export const hop: Comparison = {
  name: 'hop',
  title: 'The hop from the gateway to seckill and back, nothing behind it',
  operation: 'attempt',
  subjects: Object.keys(subjects),
  programs: true,
  targets: [
    atLeast('attempts per second, floodgate ÷ Nest send', times(perSecond, 'floodgate', 'Nest send'), {
      must: 15,
      stretch: 25,
    }),
    atLeast('CPU, Nest send ÷ floodgate', times(cpuPerOperation, 'Nest send', 'floodgate'), { must: 15, stretch: 25 }),
  ],
  measure: (arena, subject, options) => {
    const { rabbitmq } = arena.servers;
    const { asks, answers } = subjects[subject]!;
    const program = (name: string): Program => ({ name, env: { AMQP_URL: rabbitmq.url, NAMESPACE: 'bench-hop' } });
    return measurePrograms(
      { asks: program(asks), answers: [program(answers)], servers: { rabbitmq: rabbitmq.pid } },
      options,
    );
  },
};
