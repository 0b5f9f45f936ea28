import type { ModuleMetadata } from '@nestjs/common';
import { EventDocuments } from './event-documents.js';
import { EventStore } from './event.store.js';
import { EventsController } from './events.controller.js';
import { NoteDrawConsumer } from './note-draw.consumer.js';
import { NumberEventsJob } from './number-events.job.js';
import { SaleNewsStore } from './sale-news.store.js';
import { WatchSalesJob } from './watch-sales.job.js';

/** What has happened to each merchant's orders, sales and items, for the merchants' own systems. */
export const eventParts = {
  controllers: [EventsController, NoteDrawConsumer],
  providers: [EventDocuments, EventStore, NumberEventsJob, SaleNewsStore, WatchSalesJob],
} satisfies ModuleMetadata;
