import type { Robot } from '../channels/team-channel.js';
import { jsonRequest, plainText, readStatus } from './responses.js';

/**
 * Slack's incoming webhook (docs.slack.dev/messaging/sending-messages-using-incoming-webhooks). It accepts one message a second
 * (docs.slack.dev/apis/web-api/rate-limits), and recommends fewer than 4,000 characters. `&`, `<` and `>` are sent as entities, so that no
 * text can start a link or a mention (`<!channel>`). `mrkdwn: false` switches off all other markup. The HTTP status is the result: 429 with
 * Retry-After, or 4xx with a reason.
 */
export const slack: Robot = {
  limits: [{ messages: 1, withinMs: 1_000 }],
  bytesMax: 3_000,
  needsSecret: false,
  write: (message, { url }) =>
    jsonRequest(url, { text: escaped(plainText(message)), mrkdwn: false, link_names: false, unfurl_links: false }),
  isStatusEnough: true,
  read: readStatus,
};

/** Slack decodes only these three entities, so it would show the escaped quotes that escape-html writes. */
const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
