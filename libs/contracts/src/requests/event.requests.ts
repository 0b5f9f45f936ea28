import { z } from 'zod';
import type * as View from '../views.js';
import { ofMerchant } from './fields.js';
import { toFulfilment } from './row.js';

/** What has happened to a merchant's orders, sales and items, for the merchant's own systems. */
export const eventRequests = {
  /** Without `after`, the answer has no events, but the number of the newest one. NOT_FOUND if the next events were deleted. */
  'list-events': toFulfilment({
    ...ofMerchant,
    after: z.int().min(0).nullable(),
    limit: z.int().min(1).max(100),
  }).outcome<View.EventPageView>(),
};
