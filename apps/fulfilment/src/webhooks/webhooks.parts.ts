import type { ModuleMetadata } from '@nestjs/common';
import { SendWebhooksJob } from './send-webhooks.job.js';
import { WebhookController } from './webhook.controller.js';
import { WebhookQueue } from './webhook.queue.js';
import { WebhookSender } from './webhook.sender.js';
import { WebhookStore } from './webhook.store.js';

/** The merchants' servers that get events, and what they have refused. */
export const webhookParts = {
  controllers: [WebhookController],
  providers: [SendWebhooksJob, WebhookQueue, WebhookSender, WebhookStore],
} satisfies ModuleMetadata;
