import { z } from 'zod';
import { messageLanguage } from './buyer-message.requests.js';
import { toNotification } from './row.js';

/** A mail address that can be an account. */
export const loginMailSchema = z.email().max(254);
/** Random, and known only to the page that asked for the code. A code works only together with it. */
const loginId = z.string().regex(/^[\w-]{22}$/);

/** Buyers log in with a code in a mail. `mail` is in small letters. */
export const loginRequests = {
  /**
   * Answers before the mail is sent. `client` is a keyed hash of the client's address. CHALLENGE_FAILED: this mail address has had many
   * codes, so a puzzle must be solved first.
   */
  'send-login-code': toNotification({
    mail: loginMailSchema,
    loginId,
    client: z.string().min(1).max(64),
    language: messageLanguage.optional(),
    hasSolvedPuzzle: z.boolean(),
  }).outcome<{ expiresMs: number }>(),
  /** UNAUTHENTICATED has `triesLeft`. */
  'use-login-code': toNotification({ mail: loginMailSchema, loginId, code: z.string().max(64) }).outcome<null>(),
};
