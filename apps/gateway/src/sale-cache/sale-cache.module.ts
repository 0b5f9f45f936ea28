import { Module } from '@nestjs/common';
import { ServicesModule } from '../services.module.js';
import { SaleCacheRefresher } from './sale-cache-refresher.js';
import { SaleCache } from './sale-cache.js';
import { PlatformClock } from './platform-clock.js';
import { PollPace } from './poll-pace.js';
import { RecentLanes } from './recent-lanes.js';
import { SaleCatalogue } from './sale-catalogue.js';
import { Sales } from './sales.js';
import { QueueSnapshots } from './queue-snapshots.js';

/** The gateway's copy of the sales, their stock and their waiting lines. */
@Module({
  imports: [ServicesModule],
  providers: [
    SaleCache,
    SaleCacheRefresher,
    PlatformClock,
    PollPace,
    RecentLanes,
    SaleCatalogue,
    Sales,
    QueueSnapshots,
  ],
  exports: [SaleCache, SaleCacheRefresher, PlatformClock, PollPace, RecentLanes, SaleCatalogue, Sales, QueueSnapshots],
})
export class SaleCacheModule {}
