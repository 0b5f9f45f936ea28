import type { ServerResponse } from 'node:http';
import { Injectable } from '@nestjs/common';
import { refuse, type Refusal } from '@floodgate/contracts';
import { currentSpan, errorText, served } from '@floodgate/platform';
import { Admission, invalid } from '../admission/admission.js';
import { BuyerRequests } from '../http/buyer-requests.js';
import { waitMembers } from '../http/problem.js';
import { limitedRoute } from '../limits/request-class.js';
import { operationOf } from '../openapi/openapi-document.js';
import type { OperationResult, TextResponse } from '../openapi/operation.decorator.js';
import { errorBehind } from '../services.js';
import { ResponseWriter } from './response-writer.js';
import type { DirectRequest } from './direct-request.js';
import type { DirectRoute } from './direct-route.js';

type Handle = (call: never, request: DirectRequest) => Promise<OperationResult | TextResponse>;

/** Makes the function that serves the requests of a route: it admits, reads and validates them as Fastify's hooks do. */
@Injectable()
export class DirectEndpoints {
  constructor(
    private readonly admission: Admission,
    readonly responses: ResponseWriter,
    private readonly buyerRequests: BuyerRequests,
  ) {}

  /**
   * @param responded called with the response to each request
   * @param refusalFromMemory may refuse an admitted request once its body is parsed, which saves validating and tracing it
   */
  of(
    route: DirectRoute,
    handle: Handle,
    responded: (request: DirectRequest, response: OperationResult) => void = () => undefined,
    refusalFromMemory: (request: DirectRequest) => Refusal | null = () => null,
  ): (request: DirectRequest, response: ServerResponse) => void {
    const { operation } = route;
    const gate = this.admission.gate(operation);
    const name = `${operation.method} ${operation.url}`;
    const span = {
      kind: 'server',
      attributes: { 'http.request.method': operation.method, 'http.route': operation.url },
    } as const;
    // Payments do not wait for the backlog of reservations, so their retries do not either.
    const isFirst = limitedRoute(operation).kind === 'payments';
    const timed = (refusal: Refusal): Refusal =>
      isFirst ? { ...refusal, extra: { ...refusal.extra, ...waitMembers(refusal) } } : refusal;
    const ended = (request: DirectRequest, result: OperationResult): void => {
      this.buyerRequests.count(operation.id, request, result.ok ? null : result);
      responded(request, result);
    };
    const crashed = (request: DirectRequest, response: ServerResponse, error: unknown): void => {
      const refusal = refuse('INTERNAL', 'internal-error');
      errorBehind.set(refusal, errorText(error));
      this.buyerRequests.count(operation.id, request, refusal);
      this.fail(request, response, error);
    };
    const respond = async (request: DirectRequest, response: ServerResponse): Promise<void> => {
      const { errors, ...given } = route.validate(request);
      const call = { ...given, actor: request.actor, request };
      const result = errors.length > 0 ? invalid(errors) : await handle(call as never, request);
      const isRefused = 'ok' in result && !result.ok;
      this.responses.respond(request, response, isRefused ? timed(result) : result, operation.status);
      if ('ok' in result) ended(request, result);
      currentSpan()?.set({ 'http.response.status_code': response.statusCode, 'floodgate.request_id': request.id });
    };
    const turnAway = (request: DirectRequest, response: ServerResponse, refusal: Refusal): void => {
      ended(request, refusal);
      this.responses.refuse(request.raw, response, timed(refusal), request.id);
    };
    const read = (request: DirectRequest, response: ServerResponse, refusal: Refusal | null): void => {
      if (refusal) return turnAway(request, response, refusal);
      request.readBody(() => {
        const known = refusalFromMemory(request);
        if (known) return turnAway(request, response, known);
        served(
          request.id,
          name,
          () => span,
          () => respond(request, response),
        ).catch((error: unknown) => crashed(request, response, error));
      });
    };
    return (request, response) => {
      const admitted = gate(request, response);
      if (admitted instanceof Promise)
        admitted
          .then((refusal) => read(request, response, refusal))
          .catch((error: unknown) => crashed(request, response, error));
      else read(request, response, admitted);
    };
  }

  /** Makes the function that admits the requests of a public operation without a body, and then calls `serve`. */
  admitting(
    operationId: string,
  ): (request: DirectRequest, response: ServerResponse, serve: () => void | Promise<void>) => void {
    const gate = this.admission.gate(operationOf(operationId));
    return (request, response, serve) => {
      const then = (refusal: Refusal | null): void | Promise<void> =>
        refusal ? this.responses.refuse(request.raw, response, refusal, request.id) : serve();
      try {
        const admitted = gate(request, response);
        const sent = admitted instanceof Promise ? admitted.then(then) : then(admitted);
        if (sent) sent.catch((error: unknown) => this.fail(request, response, error));
      } catch (error) {
        this.fail(request, response, error);
      }
    };
  }

  private fail(request: DirectRequest, response: ServerResponse, error: unknown): void {
    this.responses.fail(request.raw, response, error, request.id);
  }
}
