import { accept, idSchema, textSchema, type Outcome } from '@floodgate/contracts';
import { z } from 'zod';
import { faultsOf, invalid } from '../sale/draft/sale-input.js';
import type { Fault } from '../sale/draft/sale-input.schema.js';

/** Enough for a day with a session every quarter of an hour. */
const sessionsMax = 100;

const activityInputSchema = z.strictObject({
  title: textSchema(500),
  oneSessionPerBuyer: z.boolean().default(false),
  /** Drafts that become sessions. */
  saleIds: z.array(idSchema).max(sessionsMax).default([]),
  /** The sale from which a draft is made for each of the `sessions`. */
  copyOf: idSchema.optional(),
  sessions: z
    .array(z.strictObject({ opensAt: z.string(), closesAt: z.string(), collectBy: z.string().optional() }))
    .max(sessionsMax)
    .default([]),
});
export type ActivityInput = z.infer<typeof activityInputSchema>;

/** Checks the body of a new activity. Refuses with `INVALID_REQUEST` and every fault in `errors`. */
export function readActivity(raw: unknown): Outcome<ActivityInput> {
  const parsed = activityInputSchema.safeParse(raw);
  if (!parsed.success) return invalid(parsed.error.issues.flatMap(faultsOf));
  const faults = crossFaults(parsed.data);
  return faults.length > 0 ? invalid(faults) : accept(parsed.data);
}

function crossFaults({ saleIds, copyOf, sessions }: ActivityInput): Fault[] {
  const faults: Fault[] = saleIds.flatMap((saleId, at) =>
    saleIds.indexOf(saleId) < at ? [{ path: `/saleIds/${at}`, message: 'is in the list already' }] : [],
  );
  if (copyOf === undefined && sessions.length > 0)
    faults.push({ path: '/copyOf', message: 'must name the sale to copy for the sessions' });
  else if (copyOf !== undefined && sessions.length === 0)
    faults.push({ path: '/sessions', message: 'must have the times of the copies' });
  else if (saleIds.length + sessions.length === 0)
    faults.push({ path: '/saleIds', message: 'must have a sale, unless there are copyOf and sessions' });
  if (saleIds.length + sessions.length > sessionsMax)
    faults.push({ path: '/sessions', message: `an activity has at most ${sessionsMax} sales` });
  return faults;
}

/** A fault of a copy, as a fault of its times in `sessions`. */
export const faultOfSession = ({ path, message }: Fault, at: number): Fault =>
  ['/opensAt', '/closesAt', '/collectBy'].includes(path)
    ? { path: `/sessions/${at}${path}`, message }
    : { path: `/sessions/${at}`, message: `${path}: ${message}` };
