import type { RequestOf, ResponseOf } from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { MoneyReports } from './money-reports.js';

/** A shop's server reports that it has taken or returned the money of an order. */
@Controller()
export class ReportMoneyController {
  constructor(private readonly reports: MoneyReports) {}

  @Answers('reportMoney')
  report({ actor, path, body }: RequestOf<'reportMoney'>): Promise<ResponseOf<'reportMoney'>> {
    return this.reports.book(actor, path.id, body);
  }
}
