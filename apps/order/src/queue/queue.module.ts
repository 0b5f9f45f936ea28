import { Module, type DynamicModule } from '@nestjs/common';
import { QueueEntryController } from './api/queue-entry.controller.js';
import { QueuePlacesController } from './api/queue-places.controller.js';
import { QueueController } from './api/queue.controller.js';
import { DemandController } from './demand/demand.controller.js';
import { RestockPreview } from './demand/restock-preview.js';
import { Dispatcher } from './dispatch/dispatcher.js';
import { GrantSender } from './dispatch/grant-sender.js';
import { QueueRound } from './dispatch/queue-round.js';
import { DrawRecordStore } from './draw/draw-record.store.js';
import { QueueDraw } from './draw/queue-draw.js';
import { EditReview } from './edits/edit-review.js';
import { ExclusionMarks } from './edits/exclusion-marks.js';
import { LeaveQueue } from './entry/leave-queue.js';
import { PutEntries } from './entry/put-entries.js';
import { Obstacles } from './obstacles.js';
import { QueueEmails } from './outcome/queue-emails.js';
import { UnarmedQueuesJob } from './outcome/unarmed-queues.job.js';
import { QueueJob } from './queue.job.js';
import { QueueSales } from './state/queue-sales.js';
import { QueueSettings } from './state/queue-settings.js';
import { QueueStore } from './state/queue.store.js';
import { ProspectsController } from './waitlist/prospects.controller.js';
import { RunningQueuesStore } from './state/running-queues.store.js';
import { WaitlistAnnouncer } from './waitlist/waitlist-announcer.js';

const exported = [DrawRecordStore, ExclusionMarks, QueueJob, QueueSales, QueueSettings, QueueStore];

/** Stores buyers' entries, ranks them, and grants free units to the best ranks. The purchase module turns grants into orders. */
@Module({
  controllers: [QueueEntryController, QueuePlacesController, ProspectsController, QueueController, DemandController],
  providers: [
    ...exported,
    RestockPreview,
    Dispatcher,
    GrantSender,
    QueueRound,
    RunningQueuesStore,
    QueueDraw,
    EditReview,
    LeaveQueue,
    PutEntries,
    Obstacles,
    QueueEmails,
    UnarmedQueuesJob,
    WaitlistAnnouncer,
  ],
  exports: exported,
})
export class QueueModule {
  static with(imports: DynamicModule[]): DynamicModule {
    return { module: QueueModule, imports };
  }
}
