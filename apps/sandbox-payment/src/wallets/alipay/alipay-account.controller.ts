import { Body, Controller, HttpCode, Put, UseGuards } from '@nestjs/common';
import type { z } from 'zod';
import { ApiKeyGuard } from '../../provider-api/api-key.guard.js';
import { accountSchema, AlipayAccount } from './alipay-account.js';

/** Lets tests change what a merchant sets up at Alipay. Settings that are missing in the body get their defaults. */
@Controller('v1/alipay-account')
@UseGuards(ApiKeyGuard)
export class AlipayAccountController {
  constructor(private readonly account: AlipayAccount) {}

  @Put()
  @HttpCode(204)
  change(@Body({ schema: accountSchema }) settings: z.infer<typeof accountSchema>): void {
    this.account.change(settings);
  }
}
