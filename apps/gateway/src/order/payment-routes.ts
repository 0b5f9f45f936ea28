import type { IncomingMessage, ServerResponse } from 'node:http';
import { Injectable } from '@nestjs/common';
import type { Actor } from '@floodgate/contracts';
import type { ResponseWriter } from '../direct/response-writer.js';
import { DirectEndpoints } from '../direct/direct-endpoints.js';
import { DirectRequest } from '../direct/direct-request.js';
import { DirectRoute } from '../direct/direct-route.js';
import { unreadableStatus } from '../http/readable-request.js';
import { visibleBody, visibleRefusal } from '../openapi/hide-personal-data.js';
import type { OperationResult, DirectCall } from '../openapi/operation.decorator.js';
import { PaymentCallbacksService } from './payment-callbacks.service.js';
import { PaymentsService, returnAddress } from './payments.service.js';

const starts = new DirectRoute('startPayment', { rule: returnAddress });
const callbacks = new DirectRoute('receivePaymentCallback', { raw: true });

/** Serves the starts of payments and the callbacks of providers before Fastify sees them. They never wait in a queue. */
@Injectable()
export class PaymentRoutes {
  readonly responses: ResponseWriter;
  private readonly endpoints: readonly { route: DirectRoute; serve: ReturnType<DirectEndpoints['of']> }[];

  constructor(endpoints: DirectEndpoints, payments: PaymentsService, providers: PaymentCallbacksService) {
    this.responses = endpoints.responses;
    const start = async (call: DirectCall<'startPayment'>) => visible(call.actor, await payments.start(call));
    const receive = async ({ path, actor }: DirectCall<'receivePaymentCallback'>, request: DirectRequest) => {
      const result = await providers.receive(path.provider, request);
      return 'ok' in result ? visible(actor, result) : result;
    };
    this.endpoints = [
      { route: starts, serve: endpoints.of(starts, start) },
      { route: callbacks, serve: endpoints.of(callbacks, receive) },
    ];
  }

  /** @returns false if the request was neither answered nor changed, so that Fastify can serve it */
  serve(raw: IncomingMessage, response: ServerResponse): boolean {
    for (const { route, serve } of this.endpoints) {
      const params = route.paramsOf(raw);
      if (params === null) continue;
      // Fastify may have to redirect a request that came without TLS.
      const isUsual = unreadableStatus(raw) === null && raw.headers['x-forwarded-proto'] !== 'http';
      if (!isUsual || !route.hasPlainBody(raw)) return false;
      serve(new DirectRequest(raw, params, 0), response);
      return true;
    }
    return false;
  }
}

const visible = (actor: Actor, response: OperationResult): OperationResult =>
  response.ok ? { ...response, value: visibleBody(actor, response.value) } : visibleRefusal(actor, response);
