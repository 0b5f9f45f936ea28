import { Controller } from '@nestjs/common';
import { signedParts } from '../http/signed-request.js';
import { Operation, type OperationResult, type AnyCall, type Call } from '../openapi/operation.decorator.js';
import { Services } from '../services.js';

type PartnerCall = Pick<AnyCall, 'request'> & { path: { name: string } };

/** The order service answers within three seconds. Douyin waits five. */
const timeoutMs = 4_500;

/** Passes the requests of sales partners on unchanged: their bytes are signed, and only the order service knows the partners. */
@Controller()
export class PartnerController {
  constructor(private readonly services: Services) {}

  @Operation('preOrderForPartner')
  preOrder(call: Call<'preOrderForPartner'>): Promise<OperationResult> {
    return this.pass(call, 'pre-order', call.path.orderId);
  }

  @Operation('issueForPartner')
  issue(call: Call<'issueForPartner'>): Promise<OperationResult> {
    return this.pass(call, 'issue', call.path.orderId);
  }

  @Operation('refundForPartner')
  refund(call: Call<'refundForPartner'>): Promise<OperationResult> {
    return this.pass(call, 'refund', call.path.orderId);
  }

  @Operation('queryForPartner')
  query(call: Call<'queryForPartner'>): Promise<OperationResult> {
    return this.pass(call, 'query', null);
  }

  @Operation('receivePartnerCall', { raw: true })
  inDialect(call: Call<'receivePartnerCall'>): Promise<OperationResult> {
    return this.pass(call, call.path.call, null);
  }

  private pass({ path, request }: PartnerCall, call: string, orderId: string | null): Promise<OperationResult> {
    // The partner has signed the URL as it was sent, perhaps with a slash at the end.
    const { method, originalUrl: url } = request;
    const sent = { name: path.name, call, orderId, method, url, ...signedParts(request) };
    return this.services.request('partner-call', sent, timeoutMs);
  }
}
