import type { ResponseOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { AlertDeliveryStore } from './alert-delivery.store.js';

/** Answers whether an alert would reach the team now. */
@Controller()
export class DeliveryController {
  constructor(private readonly alertDelivery: AlertDeliveryStore) {}

  @Answers('check-alerts')
  check(): Promise<ResponseOf<'check-alerts'>> {
    return this.alertDelivery.read();
  }
}
