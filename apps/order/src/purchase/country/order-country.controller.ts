import { saleOfReservation, type ResponseOf, type RequestOf } from '@floodgate/contracts';
import { Answers, Database } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { setCountry } from './order-country.js';

/** Stores the country of an order. The fulfilment service has checked that its address may change, and notifies the shop. */
@Controller()
export class OrderCountryController {
  constructor(private readonly database: Database) {}

  @Answers('set-order-country')
  async set({ rid, country }: RequestOf<'set-order-country'>): Promise<ResponseOf<'set-order-country'>> {
    await setCountry(this.database, saleOfReservation(rid)!, rid, country);
    return {};
  }
}
