import type { ResponseOf, RequestOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { CodeSupplyStore } from './code-supply.store.js';

/** Tells promotion which vouchers lack codes. */
@Controller()
export class CodeSupplyController {
  constructor(private readonly supply: CodeSupplyStore) {}

  @Answers('find-short-vouchers')
  async find({ vouchers }: RequestOf<'find-short-vouchers'>): Promise<ResponseOf<'find-short-vouchers'>> {
    return { items: await this.supply.findShort(vouchers) };
  }
}
