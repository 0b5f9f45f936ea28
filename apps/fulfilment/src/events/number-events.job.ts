import { Job, Jobs } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { EventStore } from './event.store.js';

/** Gives each new event its number, after which readers see it. */
@Injectable()
export class NumberEventsJob {
  constructor(
    private readonly events: EventStore,
    private readonly jobs: Jobs,
  ) {}

  @Job({ name: 'number-events', everyMs: 250, watches: ['new_event', 'sold_order'] })
  async run(stopping: AbortSignal): Promise<void> {
    while (!stopping.aborted) {
      const numbered = await this.events.number();
      if (numbered !== 'none') this.jobs.wake('send-webhooks');
      if (numbered !== 'more') return;
    }
  }
}
