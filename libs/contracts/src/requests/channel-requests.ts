import type * as View from '../views/views.js';
import { toNotification } from './row.js';

/** The team's channels for alerts and digests. */
export const channelRequests = {
  'check-alerts': toNotification({}).response<View.AlertDelivery>(),
};
