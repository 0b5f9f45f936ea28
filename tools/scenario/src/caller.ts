import { requestOf, type OperationResponse, type InputOf, type OperationName } from '@floodgate/contracts/api';
import type { SaleState } from '@floodgate/contracts';

import { codeOf, type Responded, type Call, type HttpClient } from './buyers/http-client.js';
import type { Pauses } from './buyers/pauses.js';
import { persist } from './buyers/persist.js';
import { signToken } from './buyers/sign-token.js';

/** The parts of a stage that a caller uses. */
interface Stage {
  readonly run: { readonly jwtSecret: string };
  readonly calm: HttpClient;
  readonly pauses: Pauses;
}

/** Calls operations of the gateway by name, as one account. It repeats a call after a temporary failure. */
export class Caller {
  /** @param sender no token for public operations */
  constructor(
    private readonly stage: Stage,
    readonly sender: Pick<Call, 'token' | 'from'> = {},
    readonly patienceMs = 45_000,
  ) {}

  /** The response, also if it is a refusal. Throws a one-sentence error if there is none in time. */
  request<N extends OperationName>(name: N, input: InputOf<N>, key?: string): Promise<Responded>;
  async request(name: OperationName, input: { body?: unknown }, key?: string): Promise<Responded> {
    const { method, url: path } = requestOf(name, input);
    return this.send({ method, path, ...this.sender, key, body: input.body });
  }

  /** Like {@link request}, for a call that is already complete. */
  async send(call: Call): Promise<Responded> {
    const { calm, pauses } = this.stage;
    const { method, path } = call;
    const response = await persist(() => calm.call(call), { pauses, untilMs: Date.now() + this.patienceMs });
    if (response) return response;
    throw new Error(pauses.stopped ? 'stopped' : `${method} ${path} had no answer for ${this.patienceMs / 1000} s`);
  }

  /** The body of a success. Otherwise throws a one-sentence error. */
  async call<N extends OperationName>(name: N, input: InputOf<N>, key?: string): Promise<OperationResponse<N>> {
    const response = await this.request(name, input, key);
    if (response.status >= 300) throw refused(name, response);
    return response.body as OperationResponse<N>;
  }

  /** Repeats a call until its response passes the test. @returns the last response, also if the time was over first */
  async until<N extends OperationName>(
    name: N,
    input: InputOf<N>,
    isReached: (response: OperationResponse<N>) => boolean,
  ): Promise<OperationResponse<N>> {
    return this.stage.pauses.poll(() => this.call(name, input), isReached, { everyMs: 250, withinMs: this.patienceMs });
  }

  /**
   * Moves a sale to its next state. After a lost response, the repeated call is refused because the sale is in one of the states `done`;
   * this counts as success.
   */
  async move(name: Move, id: string, ...done: SaleState[]): Promise<void> {
    const response = await this.request(name, { path: { id } });
    const isDone = response.status === 409 && done.some((state) => state === response.body.state);
    if (response.status !== 200 && !isDone) throw refused(name, response);
  }
}

/** A member of the staff with a new token. */
export const signedIn = (stage: Stage, accountId: string, role: string, patienceMs?: number): Caller =>
  new Caller(stage, { token: signToken(stage.run.jwtSecret, accountId, [role]) }, patienceMs);

type Move = `${'submit' | 'approve' | 'pause' | 'resume' | 'close' | 'withdraw'}Sale`;

function refused(name: OperationName, response: Responded): Error {
  const { detail, errors } = response.body;
  const violations = Array.isArray(errors) ? ` ${JSON.stringify(errors.slice(0, 3))}` : '';
  return new Error(
    `${name} was answered ${response.status} ${codeOf(response)}: ${typeof detail === 'string' ? detail : ''}${violations}`,
  );
}
