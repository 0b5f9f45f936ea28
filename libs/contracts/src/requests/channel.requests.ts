import { z } from 'zod';
import type * as View from '../views.js';
import { channelKinds, channelTopics } from '../views.js';
import { actor, listOf, name } from './fields.js';
import { toNotification } from './row.js';

/** Visible ASCII without spaces. */
const printable = z.string().regex(/^[!-~]+$/);

/** The team's channels for alerts and digests. Only `save-channel` carries URLs and secrets. */
export const channelRequests = {
  'list-channels': toNotification({}).page<View.ChannelView>(),
  /**
   * Creates or replaces a channel. INVALID_REQUEST if its URL leads into the platform's own network; UNAVAILABLE while that cannot be
   * checked.
   */
  'save-channel': toNotification({
    actor,
    name,
    kind: z.enum(channelKinds),
    url: printable.max(1_000),
    secret: printable.max(200).nullable(),
    hears: listOf(z.enum(channelTopics), channelTopics.length),
  }).outcome<View.ChannelView>(),
  'remove-channel': toNotification({ actor, name }).outcome<null>(),
  'test-channel': toNotification({ actor, name }).outcome<View.ChannelTestView>(),
  'check-alerts': toNotification({}).answer<View.AlertDelivery>(),
};
