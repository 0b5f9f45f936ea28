import { z } from 'zod';
import type { Finding } from '../doctor.js';
import { toFulfilment, toNotification, toOrder, toPromotion, toSeckill } from './row.js';

interface Findings {
  findings: Finding[];
}

/** For `floodgate doctor`. Each service checks the servers that it calls itself, with its own settings and network. */
export const doctorRequests = {
  /** Postgres, Redis, the broker and their clocks. */
  'examine-servers': toPromotion({}).answer<Findings>(),
  'examine-beacon': toSeckill({}).answer<Findings>(),
  'examine-witness': toOrder({}).answer<Findings>(),
  /** Fulfilment has no server of its own, so only its answer counts. */
  'examine-fulfilment': toFulfilment({}).answer<Findings>(),
  /** The mail servers and the alerts' way. The fields say who logs in by mail. */
  'examine-notifications': toNotification({ buyersLogIn: z.boolean(), staffLogIn: z.boolean() }).answer<
    Findings & { senderDomain: string | null }
  >(),
  /** The payment providers of every currency. */
  'name-providers': toOrder({}).answer<{ providers: string[] }>(),
};
