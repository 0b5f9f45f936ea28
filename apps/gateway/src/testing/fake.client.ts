import type { ResponseOf, RequestOf, RequestName } from '@floodgate/contracts';
import { RequestError, type Replies, type RequestErrorCode } from '@floodgate/platform';
import { healthyReadings, repliesIn } from './sample-readings.js';

type Responder<N extends RequestName> = (request: RequestOf<N>) => ResponseOf<N> | Promise<ResponseOf<N>>;

/**
 * Answers requests from a table instead of over the broker, and records all but heartbeats. Requests that are not in the table get no
 * answer.
 */
export class FakeClient {
  state: 'up' | 'down' = 'up';
  readonly fallback = { isOn: false, transport: 'broker', isOutageConfirmed: false };
  readonly brokerFault = null;
  readonly backlog = { count: 0, ageSeconds: 0 };
  /** What the services report about their health, and how often they were asked. */
  readonly health = { readings: healthyReadings(), asked: 0 };
  readonly asked: { name: RequestName; body: unknown }[] = [];
  /** The responses of every test: without a block list and switches, a gateway admits no buyers. */
  private readonly responders = new Map<RequestName, Responder<any>>([
    ['read-switches', () => ({ version: 0, values: {} })],
    ['list-exclusion-rules', () => ({ sales: [] })],
    ['list-blocks', () => ({ entries: [], more: false })],
    [
      'get-reservations',
      async ({ wanted }: RequestOf<'get-reservations'>) => ({
        all: await Promise.all(wanted.map((one) => this.request('get-reservation', one))),
      }),
    ],
    [
      'payment-notices',
      async ({ notices }: RequestOf<'payment-notices'>) => ({
        all: await Promise.all(notices.map((one) => this.request('payment-notice', one))),
      }),
    ],
  ]);

  on<N extends RequestName>(name: N, respond: Responder<N>): this {
    this.responders.set(name, respond);
    return this;
  }

  fail(name: RequestName, code: RequestErrorCode): this {
    return this.on(name, () => {
      throw new RequestError(code, name);
    });
  }

  bodies<N extends RequestName>(name: N): RequestOf<N>[] {
    return this.asked.filter((one) => one.name === name).map(({ body }) => body as RequestOf<N>);
  }

  count(name: RequestName): number {
    return this.asked.filter((one) => one.name === name).length;
  }

  requestEach(name: RequestName): Promise<Replies<unknown>> {
    this.health.asked++;
    return Promise.resolve(repliesIn(this.health.readings, name));
  }

  async request<N extends RequestName>(name: N, body: RequestOf<N>): Promise<ResponseOf<N>> {
    if (name !== 'gateway-heartbeat') this.asked.push({ name, body });
    const respond = this.responders.get(name) as Responder<N> | undefined;
    if (!respond) throw new RequestError('UNROUTABLE', name);
    return respond(body);
  }
}
