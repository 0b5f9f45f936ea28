import { z } from 'zod';
import type { DoctorCheck, Finding } from '../doctor.js';
import { idSchema } from '../message-fields.js';
import type { Schema } from '../views/schema.js';
import { actor } from './fields.js';
import { toFulfilment, toNotification, toOrder, toPromotion, toSeckill } from './row.js';

const finding = z.object({
  check: z.string() as z.ZodType<DoctorCheck>,
  result: z.enum(['ok', 'warning', 'failed']),
  text: z.string(),
  advice: z.string().optional(),
});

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
  'start-test-payment': toOrder({ actor, provider: z.string(), currency: z.string().optional() }).outcome<
    Schema<'StartedTestPayment'>
  >(),
  'settle-test-payment': toOrder({ id: idSchema }).outcome<Schema<'TestPayment'>>(),
  'save-doctor-report': toPromotion({ actor, findings: z.array(finding) }).outcome<Schema<'DoctorReport'>>(),
  'get-doctor-report': toPromotion({}).outcome<{ report: Schema<'DoctorReport'> | null }>(),
};
