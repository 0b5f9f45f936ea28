import { requestOf, type AnswerOf, type InputOf, type OperationName } from '@floodgate/contracts/api';
import type { SaleState } from '@floodgate/contracts';

import { codeOf, type Answered, type Call, type HttpClient } from './buyers/http-client.js';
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

  /** The answer, also if it is a refusal. Throws a one-sentence error if there is none in time. */
  request<N extends OperationName>(name: N, input: InputOf<N>, key?: string): Promise<Answered>;
  async request(name: OperationName, input: { body?: unknown }, key?: string): Promise<Answered> {
    const { calm, pauses } = this.stage;
    const { method, url: path } = requestOf(name, input);
    const call = { method, path, ...this.sender, key, body: input.body };
    const answer = await persist(() => calm.call(call), { pauses, untilMs: Date.now() + this.patienceMs });
    if (answer) return answer;
    throw new Error(pauses.stopped ? 'stopped' : `${method} ${path} had no answer for ${this.patienceMs / 1000} s`);
  }

  /** The body of a success. Otherwise throws a one-sentence error. */
  async call<N extends OperationName>(name: N, input: InputOf<N>, key?: string): Promise<AnswerOf<N>> {
    const answer = await this.request(name, input, key);
    if (answer.status >= 300) throw refused(name, answer);
    return answer.body as AnswerOf<N>;
  }

  /** Repeats a call until its answer passes the test. @returns the last answer, also if the time was over first */
  async until<N extends OperationName>(
    name: N,
    input: InputOf<N>,
    isReached: (answer: AnswerOf<N>) => boolean,
  ): Promise<AnswerOf<N>> {
    return this.stage.pauses.poll(() => this.call(name, input), isReached, { everyMs: 250, withinMs: this.patienceMs });
  }

  /**
   * Moves a sale to its next state. After a lost answer, the repeated call is refused because the sale is in one of the states `done`;
   * this counts as success.
   */
  async move(name: Move, id: string, ...done: SaleState[]): Promise<void> {
    const answer = await this.request(name, { path: { id } });
    const isDone = answer.status === 409 && done.some((state) => state === answer.body.state);
    if (answer.status !== 200 && !isDone) throw refused(name, answer);
  }
}

/** A member of the staff with a new token. */
export const signedIn = (stage: Stage, accountId: string, role: string, patienceMs?: number): Caller =>
  new Caller(stage, { token: signToken(stage.run.jwtSecret, accountId, [role]) }, patienceMs);

type Move = `${'submit' | 'approve' | 'pause' | 'resume' | 'close' | 'withdraw'}Sale`;

function refused(name: OperationName, answer: Answered): Error {
  const { detail, errors } = answer.body;
  const violations = Array.isArray(errors) ? ` ${JSON.stringify(errors.slice(0, 3))}` : '';
  return new Error(
    `${name} was answered ${answer.status} ${codeOf(answer)}: ${typeof detail === 'string' ? detail : ''}${violations}`,
  );
}
