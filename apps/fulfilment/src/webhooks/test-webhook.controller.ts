import { randomUUID } from 'node:crypto';
import { accept, refuse, merchantFor, type Answer, type Ask } from '@floodgate/contracts';
import { Answers, Database, isoTime, Outbox } from '@floodgate/platform';
import { Controller } from '@nestjs/common';
import { WebhookSender } from './webhook.sender.js';
import { WebhookStore } from './webhook.store.js';

/** Sends a test message to a merchant's server, once, and returns its answer. */
@Controller()
export class TestWebhookController {
  constructor(
    private readonly webhooks: WebhookStore,
    private readonly sender: WebhookSender,
    private readonly database: Database,
    private readonly outbox: Outbox,
  ) {}

  @Answers('test-webhook')
  async test({ actor, merchantId, name }: Ask<'test-webhook'>): Promise<Answer<'test-webhook'>> {
    const owner = merchantFor(actor, merchantId);
    if (typeof owner !== 'string') return owner;
    const webhook = await this.webhooks.find(owner, name);
    if (!webhook) return refuse('NOT_FOUND', 'There is no such webhook.');
    const message = { type: 'test', timestamp: isoTime(Date.now()), data: { webhook: name } };
    const { isAccepted, status, answer } = await this.sender.send(webhook, `test_${randomUUID()}`, message);
    const act = { action: 'test-webhook', accountId: actor.accountId, subject: name, reason: null, before: null };
    const entry = { ...act, after: { accepted: isAccepted }, actId: randomUUID(), atMs: Date.now() };
    await this.database.transaction((tx) => this.outbox.add(tx, 'admin.acted', [entry]));
    return accept({ accepted: isAccepted, status, answer });
  }
}
