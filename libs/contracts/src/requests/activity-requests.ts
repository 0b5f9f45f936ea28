import { z } from 'zod';
import type { ActivityView } from '../views/views.js';
import { actor, nowMs, saleId } from './fields.js';
import { toPromotion } from './row.js';

const activityId = saleId;

/** Several sales that are made and approved together. */
export const activityRequests = {
  /** With a key, a repeated request returns the activity of the first one. */
  'create-activity': toPromotion({
    actor,
    input: z.unknown(),
    key: z.string().min(1).max(64).optional(),
    nowMs,
  }).outcome<ActivityView & { replayed?: true }>(),
  /** With a key, a repeated request adds no more copies. */
  'add-sessions': toPromotion({
    actor,
    activityId,
    input: z.unknown(),
    key: z.string().min(1).max(64).optional(),
    nowMs,
  }).outcome<ActivityView & { replayed?: true }>(),
  /** Changes the state of all sessions that this action is for, or of none. */
  'move-activity': toPromotion({
    actor,
    activityId,
    action: z.enum(['submit', 'recall', 'approve', 'publish', 'reject']),
    /** The `revision` that the actor has seen. With another one, nothing changes. */
    seenRevision: z.string().optional(),
    reason: z.string().nullable(),
    nowMs,
  }).outcome<ActivityView>(),
};
