import { Module } from '@nestjs/common';
import { DocumentModule } from '../document/document.module.js';
import { EventDocuments } from './event-documents.js';
import { EventStore } from './event.store.js';
import { EventsController } from './events.controller.js';
import { NoteDrawConsumer } from './note-draw.consumer.js';
import { NoteSellingEndConsumer } from './note-selling-end.consumer.js';
import { NumberEventsJob } from './number-events.job.js';
import { NoteOutcomesConsumer } from './opt-in/note-outcomes.consumer.js';
import { OptInFeedStore } from './opt-in/opt-in-feed.store.js';
import { SaleUpdateStore } from './sale-update.store.js';
import { WatchSalesJob } from './watch-sales.job.js';

/** What has happened to each merchant's orders, sales and items, for the merchants' own systems. */
@Module({
  imports: [DocumentModule],
  controllers: [EventsController, NoteDrawConsumer, NoteOutcomesConsumer, NoteSellingEndConsumer],
  providers: [EventDocuments, EventStore, NumberEventsJob, OptInFeedStore, SaleUpdateStore, WatchSalesJob],
  exports: [EventDocuments, SaleUpdateStore],
})
export class EventsModule {}
