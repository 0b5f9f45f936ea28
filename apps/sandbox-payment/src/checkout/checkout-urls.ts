import { Injectable } from '@nestjs/common';
import type { Payment } from '../database/payment.store.js';

/** Makes the addresses of the pages on which buyers pay: `<origin>/checkout/<payment id>.<secret>`. */
@Injectable()
export class CheckoutUrls {
  constructor(private readonly origin: string) {}

  of(payment: Payment): string {
    return this.at(`/checkout/${payment.paymentId}.${payment.secret}`);
  }

  at(path: string): string {
    return new URL(path, this.origin).href;
  }
}
