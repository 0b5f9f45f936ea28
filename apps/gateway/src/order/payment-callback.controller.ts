import { Controller } from '@nestjs/common';
import { Operation, writtenByHandler, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { PaymentCallbacksService } from './payment-callbacks.service.js';

/** Receives the callbacks of payment providers that payment-routes.ts leaves to Fastify, such as forms and XML. */
@Controller()
export class PaymentCallbackController {
  constructor(private readonly callbacks: PaymentCallbacksService) {}

  @Operation('receivePaymentCallback', { raw: true })
  async receivePaymentCallback({
    path,
    request,
    reply,
  }: Call<'receivePaymentCallback'>): Promise<OperationResult | typeof writtenByHandler> {
    const result = await this.callbacks.receive(path.provider, request);
    if ('ok' in result) return result;
    reply.code(result.status).header('content-type', result.type).send(result.body);
    return writtenByHandler;
  }
}
