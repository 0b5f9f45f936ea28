import { createHmac } from 'node:crypto';
import type { Robot } from '../channels/team-channel.js';
import { readStatus } from './responses.js';

/**
 * A webhook of the operators' own. It receives `{ title, lines, link }`, signed like the callbacks of the sandbox provider: `x-signature:
 * t=<unix seconds>,v1=<hex HMAC-SHA256 of "<t>.<raw body>">`. Any 2xx status means that the webhook has accepted the message.
 */
export const webhook: Robot = {
  limits: [{ messages: 60, withinMs: 60_000 }],
  bytesMax: 16_000,
  needsSecret: true,
  write: ({ title, lines, link }, { url, secret }, nowMs) => {
    const body = JSON.stringify({ title, lines, link });
    const seconds = Math.floor(nowMs / 1000);
    const digest = createHmac('sha256', secret ?? '')
      .update(`${seconds}.${body}`)
      .digest('hex');
    return {
      url,
      headers: { 'content-type': 'application/json; charset=utf-8', 'x-signature': `t=${seconds},v1=${digest}` },
      body,
    };
  },
  isStatusEnough: true,
  read: readStatus,
};
