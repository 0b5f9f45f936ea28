/** What people do, as the columns of the table. */
export const acts = {
  see: 'buyers see a sale',
  reserve: 'reserve',
  join: 'join a queue',
  win: 'get an order from a queue',
  status: 'see an order',
  pay: 'pay',
  cancel: 'cancel',
  letter: 'get messages',
  draft: 'merchants draft a sale',
  list: 'list paid orders',
  arm: 'operators arm a sale',
  pause: 'pause a sale',
  switch: 'set a switch',
  report: 'read a report',
} as const;
export type Act = keyof typeof acts;
export const actNames = Object.keys(acts) as Act[];

export type Part =
  | 'rabbitmq'
  | 'silent rabbitmq'
  | 'fallback'
  | 'redis'
  | 'postgres'
  | 'gateway'
  | 'promotion'
  | 'seckill'
  | 'order'
  | 'fulfilment'
  | 'notification'
  | 'provider';

export interface Outage {
  readonly name: string;
  readonly away: readonly Part[];
  /** Everything else works. */
  readonly stops: readonly Act[];
}

const allBut = (...working: Act[]): Act[] => actNames.filter((act) => !working.includes(act));

/** What works while a part is away. docs/operate/operations.md shows this table, and a drill tries each of its cells. */
export const outages: readonly Outage[] = [
  { name: 'RabbitMQ', away: ['rabbitmq'], stops: ['letter', 'arm'] },
  { name: 'RabbitMQ, without closing its connections', away: ['silent rabbitmq'], stops: ['letter', 'arm'] },
  { name: 'RabbitMQ, with `fallback.enabled` off', away: ['fallback', 'rabbitmq'], stops: allBut('switch') },
  { name: 'RabbitMQ and Redis', away: ['rabbitmq', 'redis'], stops: ['see', 'reserve', 'win', 'letter', 'arm'] },
  { name: 'Redis', away: ['redis'], stops: ['see', 'reserve', 'win', 'arm'] },
  { name: 'Postgres', away: ['postgres'], stops: allBut('see', 'reserve') },
  { name: 'gateway', away: ['gateway'], stops: allBut('win', 'letter') },
  { name: 'promotion', away: ['promotion'], stops: ['draft', 'arm', 'pause', 'switch'] },
  { name: 'seckill', away: ['seckill'], stops: ['see', 'reserve', 'win', 'arm'] },
  {
    name: 'order',
    away: ['order'],
    stops: ['join', 'win', 'status', 'pay', 'cancel', 'letter', 'list', 'arm', 'report'],
  },
  { name: 'fulfilment', away: ['fulfilment'], stops: ['list'] },
  { name: 'notification', away: ['notification'], stops: ['letter'] },
  { name: 'the payment provider', away: ['provider'], stops: ['pay'] },
];

/** The cells of the table in docs/operate/operations.md, row by row. */
export const availabilityCells = (): string[][] => [
  ['what is down', ...Object.values(acts)],
  ...outages.map(({ name, stops }) => [name, ...actNames.map((act) => (stops.includes(act) ? '**no**' : 'yes'))]),
];
