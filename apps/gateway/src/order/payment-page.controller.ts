import { Controller } from '@nestjs/common';
import { ClientAddresses } from '../limits/client-address.js';
import { Operation, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { Services } from '../services.js';

/** The page on which buyers choose between the payment providers. */
@Controller()
export class PaymentPageController {
  constructor(
    private readonly services: Services,
    private readonly addresses: ClientAddresses,
  ) {}

  @Operation('usePaymentPage')
  usePaymentPage({ path, body, request }: Call<'usePaymentPage'>): Promise<OperationResult> {
    const { provider = null, device = 'computer', code = null } = body;
    const ip = this.addresses.of(request);
    return this.services.request('use-payment-page', { paymentId: path.id, provider, device, ip, code });
  }
}
