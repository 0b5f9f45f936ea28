import { setTimeout as pause } from 'node:timers/promises';
import type { EventFeed, EventView } from '@floodgate/contracts';
import { createLogger, errorText, Job, Jobs, mapAtOnce, Shutdown } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { EventDocuments } from '../events/event-documents.js';
import { WebhookPace, type PacedRound } from './webhook-pace.js';
import { WebhookQueue, type DueEvent, type DueWebhook, type Round } from './webhook-queue.js';
import { WebhookSender, type Sent } from './webhook-sender.js';

/** The most servers to which one instance sends a feed at the same time. Each is served separately, so a slow one delays no other. */
const webhooksMax = 100;
/** The most rounds of one feed that read their events at the same time, so that many webhooks can't take over the database pool. */
const readingMax = 4;
const stopMs = 5_000;

/** Sends the events to the merchants' servers. A server gets each event at least once, and can sort them by their numbers. */
@Injectable()
export class SendWebhooksJob {
  private readonly log = createLogger('webhooks');
  private readonly underWay = new Map<Promise<void>, EventFeed>();
  private readonly reading = new Set<DueWebhook>();
  private readonly pace = new WebhookPace();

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
  async run(stopping: AbortSignal): Promise<void> {
    const free = (feed: EventFeed): number =>
      Math.min(
        webhooksMax - [...this.underWay.values()].filter((one) => one === feed).length,
        readingMax - [...this.reading].filter((one) => one.feed === feed).length,
      );
    const limits = { main: free('main'), wins: free('wins'), losses: free('losses'), reminders: free('reminders') };
    for (const webhook of await this.queue.takeDue(limits)) {
      const round = this.send(webhook, stopping).finally(() => {
        this.underWay.delete(round);
        this.jobs.wake('send-webhooks');
      });
      this.underWay.set(round, webhook.feed);
    }
  }

  /** Never rejects. */
  private async send(webhook: DueWebhook, stopping: AbortSignal): Promise<void> {
    const key = `${webhook.feed} ${webhook.feedNo} ${webhook.name} ${webhook.url}`;
    const paced = this.pace.begin(key, performance.now());
    try {
      const { round, views } = await this.read(webhook, paced.eventsMax);
      const sent = await this.sendAll(webhook, round.events, views, paced, stopping);
      await this.queue.finish(webhook, round, sent);
    } catch (error) {
      this.log.warn(`events could not be sent, they will be tried again: ${errorText(error)}`);
      await this.queue.putOff(webhook).catch(() => undefined); // Its lease ends in a minute.
    } finally {
      this.pace.end(key, paced, performance.now());
    }
  }

  private async read(webhook: DueWebhook, eventsMax: number): Promise<{ round: Round; views: EventView[] }> {
    const { feed, merchantNo } = webhook;
    this.reading.add(webhook);
    try {
      const round = await this.queue.next(webhook, eventsMax);
      return { round, views: await this.documents.of({ merchantNo }, feed, round.events) };
    } finally {
      this.reading.delete(webhook);
      this.jobs.wake('send-webhooks');
    }
  }

  /** @returns the responses to the first events, which are all of them unless the round ends early */
  private async sendAll(
    webhook: DueWebhook,
    events: readonly DueEvent[],
    views: readonly EventView[],
    paced: PacedRound,
    stopping: AbortSignal,
  ): Promise<Sent[]> {
    const { feed, merchantNo } = webhook;
    const prefix = feed === 'main' ? `evt_${merchantNo}` : `evt_${merchantNo}_${feed}`;
    const responses = await this.sender.connect(webhook, (send) =>
      mapAtOnce([...views.entries()], paced.atOnce, async ([index, view]) => {
        const startMs = performance.now();
        if (!paced.start(startMs, stopping.aborted)) return null;
        const sent = await send(`${prefix}_${view.number}`, view);
        if (sent.isAccepted) paced.accepted(performance.now() - startMs);
        // A repeated refusal says more about the event than about the server's load.
        else if (events[index]!.attempts === 0) paced.refused();
        return sent;
      }),
    );
    return responses.filter((sent) => sent !== null);
  }
}
