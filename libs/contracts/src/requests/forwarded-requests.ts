import { z } from 'zod';
import type { OperationResponse, BodyOf, PathOf, ValidatedQueryOf } from '../api/api.js';
import { forwardedOperations } from '../api/operations.generated.js';
import type { Outcome } from '../errors.js';
import type { RequestQueueName } from '../topology.js';
import { actor, nowMs, type Actor } from './fields.js';
import { typed } from './row.js';

/** An operation that has `x-forward` in the OpenAPI document. */
export type ForwardedName = keyof typeof forwardedOperations;

/** A call of the API, after the gateway has checked it against the OpenAPI document. */
export interface ForwardedCall<N extends ForwardedName> {
  actor: Actor;
  /** The platform's clock as the gateway knows it. */
  nowMs: number;
  path: PathOf<N>;
  query: ValidatedQueryOf<N>;
  /** Only those that the operation declares, with names in lower case. */
  headers: Record<string, string>;
  body: BodyOf<N>;
}

/** Null if the operation's success has no content. */
type ValueOf<N extends ForwardedName> = undefined extends OperationResponse<N> ? null : OperationResponse<N>;

export type ForwardedRequests = {
  readonly [N in ForwardedName]: {
    to: RequestQueueName;
    request: z.ZodType<ForwardedCall<N>>;
    response: z.ZodType<Outcome<ValueOf<N>>>;
  };
};

const parameters = z.record(z.string(), z.unknown());

/** The service checks the actor and the shape of the call. It does not check the values a second time. */
const callSchema = z.object({
  actor,
  nowMs,
  path: parameters,
  query: parameters,
  headers: z.record(z.string(), z.string()),
  body: z.unknown().optional(),
});
export type UntypedCall = z.infer<typeof callSchema>;

const response = typed<Outcome<unknown>>();

/** Each forwarded operation is a request with the operation's name. */
export const forwardedRequests = Object.fromEntries(
  Object.entries(forwardedOperations).map(([name, service]) => {
    const to: RequestQueueName = `${service}.requests`;
    return [name, { to, request: callSchema, response }];
  }),
) as unknown as ForwardedRequests;
