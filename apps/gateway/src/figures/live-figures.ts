import { Injectable } from '@nestjs/common';
import type { MessageBody } from '@floodgate/contracts';
import { AttemptCounts } from './attempt-counts.js';
import { OrderTotals } from './order-totals.js';
import { SaleCourses } from './sale-courses.js';

/** Everything that this gateway counts for the live page. */
@Injectable()
export class LiveFigures {
  constructor(
    readonly attempts: AttemptCounts,
    readonly courses: SaleCourses,
    readonly totals: OrderTotals,
  ) {}

  /** Counts an event about orders. */
  hear(event: Pick<MessageBody<'order.created'>, 'saleId' | 'orders'>): void {
    this.courses.hear(event);
    this.totals.hear(event);
  }
}
