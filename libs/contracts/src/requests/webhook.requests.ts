import { z } from 'zod';
import type * as View from '../views.js';
import { eventTypes } from '../views.js';
import { name, ofMerchant } from './fields.js';
import { toFulfilment } from './row.js';

const one = { ...ofMerchant, name };

/** The servers that get a merchant's events. Each has its own position in the list of events. */
export const webhookRequests = {
  /** Operators who name no merchant get those webhooks of all merchants that refuse events. */
  'list-webhooks': toFulfilment(ofMerchant).outcome<{ items: View.WebhookView[] }>(),
  /** INVALID_REQUEST if the URL leads into the platform's own network; UNAVAILABLE while that cannot be checked. */
  'save-webhook': toFulfilment({
    ...one,
    url: z.string().regex(/^[!-~]{1,1000}$/),
    types: z.array(z.enum(eventTypes)).min(1).nullable(),
  }).outcome<View.WebhookView>(),
  'remove-webhook': toFulfilment(one).outcome<null>(),
  'test-webhook': toFulfilment(one).outcome<View.WebhookTestView>(),
  'change-webhook-secret': toFulfilment(one).outcome<View.WebhookSecretView>(),
  /** The last hundred, newest first. */
  'list-webhook-failures': toFulfilment(one).outcome<{ items: View.WebhookFailureView[] }>(),
  /** Sends the events again that follow a number, or since a time. */
  'send-events-again': toFulfilment({
    ...one,
    after: z.int().min(0).nullable(),
    sinceMs: z.int().min(0).nullable(),
  }).outcome<View.WebhookView>(),
};
