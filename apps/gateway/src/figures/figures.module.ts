import { Module } from '@nestjs/common';
import { SaleCacheModule } from '../sale-cache/sale-cache.module.js';
import { ServicesModule } from '../services.module.js';
import { AttemptCounts } from './attempt-counts.js';
import { AttemptTallies } from './attempt-tallies.js';
import { LiveFigures } from './live-figures.js';
import { OrderTotals } from './order-totals.js';
import { SaleCourses } from './sale-courses.js';

/** Counts attempts and orders for the live page and for the results of a sale. */
@Module({
  imports: [SaleCacheModule, ServicesModule],
  providers: [AttemptCounts, AttemptTallies, LiveFigures, OrderTotals, SaleCourses],
  exports: [AttemptCounts, LiveFigures],
})
export class FiguresModule {}
