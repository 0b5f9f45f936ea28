import { z } from 'zod';
import { mailAddressSchema } from '../people/account.js';
import { idSchema, itemQuantitySchema } from '../message-parts/message-fields.js';
import { messageLanguage } from './buyer-message-requests.js';
import { toNotification } from './row.js';

/** Random, and known only to the browser that asked for the code. A code works only together with it. */
const loginId = z.string().regex(/^[\w-]{22}$/);
/** Random, and known only to the mailbox. It needs no `loginId`, so a stranger's request also gives the owner a way in. */
const linkSecret = z.string().regex(/^[\w-]{43}$/);
/** The gateway signs this many characters at the start of a link's secret. Notification adds the rest when it sends the email. */
export const linkPrefixLength = 22;

const login = {
  /** In small letters. */
  mail: mailAddressSchema,
  /** Absent for buyers. A code or link works only in its area, and each area has limits of its own. */
  area: z.literal('staff').optional(),
};

/** People log in with the code or the link in a mail. */
export const loginRequests = {
  /**
   * Responds before the mail is sent. CHALLENGE_FAILED: this mailbox has had many codes, so a puzzle must be solved first.
   * RATE_LIMITED has `hasLink` if the newest mail in the mailbox has a link that logs in.
   */
  'send-login-code': toNotification({
    ...login,
    loginId,
    /** The signed start of the link's secret. Without it, the email has no link. */
    linkPrefix: z
      .string()
      .regex(/^[\w-]{22}$/)
      .optional(),
    /** A keyed hash of the client's address. */
    client: z.string().min(1).max(64),
    language: messageLanguage.optional(),
    hasSolvedPuzzle: z.boolean(),
    /** The sale to which a buyer's link leads. */
    saleId: idSchema.optional(),
    /** What the link selects in that sale. */
    items: z.array(itemQuantitySchema).max(20).optional(),
    /** The shop's own page with that sale. The link names it, but never opens it. */
    returnPage: z.url({ protocol: /^https?$/ }).optional(),
    /** The page to which the link of staff leads. It must come from the gateway's settings, never from a request. */
    pageUrl: z.url({ protocol: /^https?$/ }).optional(),
    /** Whether the gateway knows that somebody logs in with exactly this spelling. The response does not depend on it. */
    isKnown: z.boolean().optional(),
  }).outcome<{ expiresMs: number; codeLength?: number; waitMs?: number }>(),
  /** Whether the latest email of a buyer's login has been sent. UNAVAILABLE: it waits for the end of an outage. */
  'get-login-code-status': toNotification({ mail: mailAddressSchema, loginId }).outcome<
    { state: 'waiting'; waitMs: number; expiresMs: number } | { state: 'sent' | 'failed' }
  >(),
  /** UNAUTHENTICATED has `triesLeft`. */
  'use-login-code': toNotification({ ...login, loginId, code: z.string().max(64) }).outcome<null>(),
  /** With the `loginId` of the mail's request, its code ends too. */
  'use-login-link': toNotification({ ...login, linkSecret, loginId: loginId.optional() }).outcome<null>(),
};
