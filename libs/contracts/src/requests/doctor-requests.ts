import { z } from 'zod';
import type { Finding } from '../operations/doctor.js';
import { toFulfilment, toNotification, toOrder, toPromotion, toSeckill } from './row.js';

interface Findings {
  findings: Finding[];
}

/** For `floodgate doctor`. Each service checks the servers that it calls itself, with its own settings and network. */
export const doctorRequests = {
  /** Postgres, Redis, the broker and their clocks. */
  'examine-servers': toPromotion({}).response<Findings>(),
  'examine-beacon': toSeckill({}).response<Findings>(),
  'examine-witness': toOrder({}).response<Findings>(),
  /** Fulfilment has no server of its own, so only its response counts. */
  'examine-fulfilment': toFulfilment({}).response<Findings>(),
  /** The mail servers and the alerts' way. The fields say who logs in by mail. */
  'examine-notifications': toNotification({ buyersLogIn: z.boolean(), staffLogIn: z.boolean() }).response<
    Findings & { senderDomain: string | null; publicUrl?: string | undefined }
  >(),
  /** The payment providers of every currency, and the address for their webhooks. */
  'name-providers': toOrder({}).response<{
    providers: string[];
    findings?: Finding[];
    publicUrl?: string | undefined;
  }>(),
};
