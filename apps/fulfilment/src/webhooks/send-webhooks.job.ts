import { setTimeout as pause } from 'node:timers/promises';
import { createLogger, errorText, Job, Jobs, mapAtOnce, Shutdown } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { EventDocuments } from '../events/event-documents.js';
import { WebhookQueue, type DueEvent, type DueWebhook } from './webhook-queue.js';
import { WebhookSender, type Sent } from './webhook-sender.js';

/** The most servers that one instance sends to at the same time. Each is served for itself, so a slow one delays no other. */
const webhooksMax = 50;
/** The most events that a server gets at the same time. */
const eventsAtOnce = 5;
const stopMs = 5_000;

/** Sends the events to the merchants' servers. A server gets each event at least once, and can sort them by their numbers. */
@Injectable()
export class SendWebhooksJob {
  private readonly log = createLogger('webhooks');
  private readonly underWay = new Set<Promise<void>>();

  constructor(
    private readonly queue: WebhookQueue,
    private readonly sender: WebhookSender,
    private readonly documents: EventDocuments,
    private readonly jobs: Jobs,
    shutdown: Shutdown,
  ) {
    // What is not finished then is sent again by another instance.
    shutdown.onDrain('webhooks', async () => {
      await Promise.race([Promise.all(this.underWay), pause(stopMs, undefined, { ref: false })]);
    });
  }

  @Job({ name: 'send-webhooks', everyMs: 1_000, watches: ['webhook'] })
  async run(): Promise<void> {
    const free = webhooksMax - this.underWay.size;
    if (free <= 0) return;
    for (const webhook of await this.queue.takeDue(free)) {
      const round = this.send(webhook).finally(() => {
        this.underWay.delete(round);
        this.jobs.wake('send-webhooks');
      });
      this.underWay.add(round);
    }
  }

  /** Never rejects. */
  private async send(webhook: DueWebhook): Promise<void> {
    try {
      const round = await this.queue.next(webhook);
      const sent = await this.sendAll(webhook, round.events);
      await this.queue.finish(webhook, round, sent);
    } catch (error) {
      this.log.warn(`events could not be sent, they will be tried again: ${errorText(error)}`);
      await this.queue.putOff(webhook).catch(() => undefined); // Its lease ends in a minute.
    }
  }

  private async sendAll(webhook: DueWebhook, events: readonly DueEvent[]): Promise<Sent[]> {
    const views = await this.documents.of(events);
    return mapAtOnce(views, eventsAtOnce, (view) =>
      this.sender.send(webhook, `evt_${webhook.merchantNo}_${view.number}`, view),
    );
  }
}
