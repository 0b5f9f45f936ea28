import { Req, RequestMapping, RequestMethod, Res } from '@nestjs/common';
import { RouteConfig } from '@nestjs/platform-fastify';
import type { Actor, Refusal } from '@floodgate/contracts';
import type { BodyOf, OperationName, PathOf, ValidatedQueryOf } from '@floodgate/contracts/api';
import { currentSpan, served } from '@floodgate/platform';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { Incoming } from '../http/incoming.js';
import { sendJson } from '../http/json-response.js';
import { sendProblem } from '../http/problem.js';
import { isAboutStaff, visibleBody, visibleRefusal } from './hide-personal-data.js';
import { operationOf, type Operation as OperationNode } from './openapi-document.js';
import type { BodyRule, RequestParameters } from './request-validator.js';

/** A validated request. `actor` is empty on public routes. */
export interface AnyCall<Request extends Incoming = FastifyRequest> extends RequestParameters {
  actor: Actor;
  body: unknown;
  request: Request;
  reply: FastifyReply;
}

/** A validated request for an operation, with the types of the OpenAPI document. */
export type Call<N extends OperationName, Request extends Incoming = FastifyRequest> = N extends unknown
  ? Omit<AnyCall<Request>, 'path' | 'query' | 'body'> & { path: PathOf<N>; query: ValidatedQueryOf<N>; body: BodyOf<N> }
  : never;

/** A call that may have bypassed Fastify. */
export type DirectCall<N extends OperationName> = Omit<Call<N, Incoming>, 'reply'>;

/** The result of a controller method: a refusal, or a value. Without a `status`, the status is the one in the document. */
export type OperationResult<T = unknown> =
  | { ok: true; value: T; status?: number; headers?: Record<string, string> }
  | Refusal;

/** A response in the words of another system, such as a payment provider. `type` is its content type. */
export interface TextResponse {
  status: number;
  type: string;
  body: string;
}

/** Says in a header, not in the body, whether this is the response to an earlier request with the same idempotency key. */
export const withReplayHeader = <T>(value: T, isReplay: boolean | undefined): OperationResult<T> & { ok: true } =>
  isReplay ? { ok: true, value, headers: { 'idempotency-replayed': 'true' } } : { ok: true, value };

/** Returned by a method that writes the response itself. Nothing hides personal data in such a response. */
export const writtenByHandler = Symbol('written by the handler');

export interface OperationOptions {
  /** Leaves the body unparsed, in `request.body.raw`. */
  raw?: boolean;
  /** Checks the body for what its schema cannot express. */
  rule?: BodyRule;
}

/** Stored with each route; admission makes its hooks from it. */
export interface OperationRoute extends OperationOptions {
  operation: OperationNode;
}

declare module 'fastify' {
  interface FastifyContextConfig {
    route?: OperationRoute;
    /** Path of a page that the document lists in `x-outside`. */
    outside?: string;
  }
  interface FastifyRequest {
    actor: Actor;
    call: AnyCall;
  }
}

type Handle<C> = (
  call: C,
) => Promise<OperationResult | typeof writtenByHandler> | OperationResult | typeof writtenByHandler;

/**
 * Serves an operation of the OpenAPI document, which sets path, method, success status, roles and valid requests. The
 * method gets a validated {@link Call} and returns a value or a refusal, which is sent without the personal data that
 * the caller may not see. Its logs and requests to other services carry the request's id, and are traced if sampled.
 */
export const Operation = <N extends OperationName>(id: N, options: OperationOptions = {}) => {
  const operation = operationOf(id);
  const name = `${operation.method} ${operation.url}`;
  const start = () =>
    ({ kind: 'server', attributes: { 'http.request.method': operation.method, 'http.route': operation.url } }) as const;
  return (target: object, key: string, method: { value?: Handle<Call<N>> }): void => {
    const descriptor: PropertyDescriptor = method;
    const handle: Handle<AnyCall> = descriptor.value;
    descriptor.value = async function serve(
      this: unknown,
      request: FastifyRequest,
      reply: FastifyReply,
    ): Promise<void> {
      await served(request.id, name, start, async () => {
        const response = await handle.call(this, request.call);
        if (response !== writtenByHandler) await sendResponse(reply, operation, response, request.call.actor);
        currentSpan()?.set({ 'http.response.status_code': reply.statusCode, 'floodgate.request_id': request.id });
      });
    };
    RequestMapping({ path: operation.url, method: RequestMethod[operation.method] })(target, key, descriptor);
    RouteConfig({ route: { operation, ...options } satisfies OperationRoute })(target, key, descriptor);
    Req()(target, key, 0);
    Res()(target, key, 1);
  };
};

async function sendResponse(
  reply: FastifyReply,
  operation: OperationNode,
  response: OperationResult,
  actor: Actor,
): Promise<void> {
  if (!response.ok) {
    sendProblem(reply, visibleRefusal(actor, response));
    return;
  }
  const body = isAboutStaff(operation.id) ? response.value : visibleBody(actor, response.value);
  const status = response.status ?? operation.status;
  reply.code(status);
  if (response.headers) reply.headers(response.headers);
  if (status === 204 || response.value === undefined) reply.send();
  else await sendJson(reply, body);
}
