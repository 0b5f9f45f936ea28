import { createHmac } from 'node:crypto';
import type { Robot } from '../channels/team-channel.js';
import { jsonOf, jsonRequest, plainText, readCode } from './responses.js';

/**
 * DingTalk's custom robot (open.dingtalk.com/document/robots/custom-robot-access). It accepts 20 messages a minute of up to 20,000 bytes.
 * After more messages, it refuses the sender for ten minutes. A plain text mentions only people whose numbers are listed in `at`. The
 * signature over "<milliseconds>\n<secret>" is in the URL.
 */
export const dingtalk: Robot = {
  limits: [{ messages: 20, withinMs: 60_000 }],
  bytesMax: 8_000,
  needsSecret: false,
  write: (message, { url, secret }, nowMs) =>
    jsonRequest(secret === null ? url : signed(url, secret, nowMs), {
      msgtype: 'text',
      text: { content: plainText(message) },
      at: { atMobiles: [], atUserIds: [], isAtAll: false },
    }),
  // 130101: "send too fast". An earlier attempt would extend the ten minutes.
  read: (response) => {
    const { errcode, errmsg } = jsonOf(response);
    return readCode(response, errcode, errmsg, { 130101: 600_000 });
  },
};

function signed(text: string, secret: string, nowMs: number): string {
  const url = new URL(text);
  url.searchParams.set('timestamp', String(nowMs));
  url.searchParams.set('sign', createHmac('sha256', secret).update(`${nowMs}\n${secret}`).digest('base64'));
  return url.toString();
}
