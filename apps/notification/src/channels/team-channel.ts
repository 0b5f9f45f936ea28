import type { OutboundResponse } from '@floodgate/platform';

/** One message to the team, as plain text. Each robot escapes the text, so that it contains no markup and mentions no person. */
export interface TeamMessage {
  title: string;
  lines: readonly string[];
  /** A link to details. */
  link: string | null;
}

/** The address that an operator has saved: the https URL of a robot or webhook, or a `mailto:` URL. */
interface Target {
  url: string;
  /** Signs the messages, if the receiver supports that. */
  secret: string | null;
}

/** The receiver accepts at most `messages` messages within any period of `withinMs`. */
export interface RateLimit {
  messages: number;
  withinMs: number;
}

/** The result of sending. `waitMs`: the receiver accepts nothing for this time. */
export type Sent = { ok: true } | { ok: false; error: string; waitMs?: number };

interface RobotRequest {
  url: string;
  headers: Record<string, string>;
  body: string;
}

/**
 * A robot is a chat service's address that posts messages to a group. This is the HTTP interface of one kind of robot: format, limits and
 * errors.
 */
export interface Robot {
  limits: readonly RateLimit[];
  /** Longest text in UTF-8 bytes: title, lines and link together. */
  bytesMax: number;
  /** Whether a channel of this kind must have a secret. */
  needsSecret: boolean;
  /** Whether the HTTP status is the result. `read` then gets only the beginning of the body. */
  isStatusEnough?: boolean;
  /** @param nowMs for signatures, which are valid only for a short time */
  write(message: TeamMessage, target: Target, nowMs: number): RobotRequest;
  /** Many robots answer 200 even after an error. Then the result is in the body. */
  read(response: OutboundResponse): Sent;
}

/** Our own limit for mails to the team, because people do not read more. Messages beyond the limit are combined into the next mail. */
export const mailLimits: readonly RateLimit[] = [{ messages: 6, withinMs: 60_000 }];
export const mailBytesMax = 64_000;
