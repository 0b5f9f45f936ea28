import { z } from 'zod';
import type { PersonalPlace, PersonalRecords } from '../personal-data.js';
import { accountId, actor, rid, saleId, unfinished } from './fields.js';
import { toFulfilment, toNotification, toOrder, toPromotion, toSeckill } from './row.js';

const rids = z.array(rid).max(1_000);

/** The data of one person: exported and erased on request. Each step can be repeated. */
export const personRequests = {
  /** Orders, and what belongs to them. */
  'find-buyer': toOrder({ accountId }).outcome<PersonalRecords>(),
  /** INVALID_TRANSITION with the reason in `state` while the law or the sale still needs the data. */
  'erase-buyer': toOrder({ accountId, unfinished, actor: actor.optional() }).outcome<null>(),
  'rename-buyer': toSeckill({ saleId, lane: z.int().min(0), rids, name: accountId }).outcome<null>(),
  'find-buyer-messages': toNotification({ rids }).answer<PersonalRecords>(),
  'erase-buyer-messages': toNotification({ rids }).checkedAnswer({}),
  /** Who gets these orders. */
  'find-recipients': toFulfilment({ rids }).answer<PersonalRecords>(),
  'erase-recipients': toFulfilment({ rids }).checkedAnswer({}),
  'find-buyer-contact': toNotification({ accountId }).answer<PersonalRecords>(),
  'erase-buyer-contact': toNotification({ accountId }).checkedAnswer({}),
  /** Blocks, audiences and the audit log. Both write who asked into the audit log. */
  'find-account': toPromotion({ actor, accountId }).outcome<PersonalRecords>(),
  /** `kept`: what stays, and why. */
  'erase-account': toPromotion({ actor, accountId }).outcome<{ kept: { place: PersonalPlace; reason: string }[] }>(),
};
