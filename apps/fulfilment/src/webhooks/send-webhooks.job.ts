import { setTimeout as pause } from 'node:timers/promises';
import type { EventFeed } from '@floodgate/contracts';
import { createLogger, errorText, Job, Jobs, mapAtOnce, Shutdown } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { EventDocuments } from '../events/event-documents.js';
import { WebhookQueue, type DueEvent, type DueWebhook } from './webhook-queue.js';
import { WebhookSender, type Sent } from './webhook-sender.js';

/** The most servers to which one instance sends a feed at the same time. Each is served separately, so a slow one delays no other. */
const webhooksMax = 50;
/** The most events of one feed that a server gets at the same time. */
const eventsAtOnce = 5;
const stopMs = 5_000;

/** Sends the events to the merchants' servers. A server gets each event at least once, and can sort them by their numbers. */
@Injectable()
export class SendWebhooksJob {
  private readonly log = createLogger('webhooks');
  private readonly underWay = new Map<Promise<void>, EventFeed>();

  constructor(
    private readonly queue: WebhookQueue,
    private readonly sender: WebhookSender,
    private readonly documents: EventDocuments,
    private readonly jobs: Jobs,
    shutdown: Shutdown,
  ) {
    // What is not finished then is sent again by another instance.
    shutdown.onDrain('webhooks', async () => {
      await Promise.race([Promise.all(this.underWay.keys()), pause(stopMs, undefined, { ref: false })]);
    });
  }

  @Job({ name: 'send-webhooks', everyMs: 1_000, watches: ['webhook', 'opt_in_cursor'] })
  async run(): Promise<void> {
    const free = { main: webhooksMax, wins: webhooksMax, losses: webhooksMax, reminders: webhooksMax };
    for (const feed of this.underWay.values()) free[feed]--;
    for (const webhook of await this.queue.takeDue(free)) {
      const round = this.send(webhook).finally(() => {
        this.underWay.delete(round);
        this.jobs.wake('send-webhooks');
      });
      this.underWay.set(round, webhook.feed);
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
    const { feed, merchantNo } = webhook;
    const views = await this.documents.of({ merchantNo }, feed, events);
    const prefix = feed === 'main' ? `evt_${merchantNo}` : `evt_${merchantNo}_${feed}`;
    return mapAtOnce(views, eventsAtOnce, (view) => this.sender.send(webhook, `${prefix}_${view.number}`, view));
  }
}
