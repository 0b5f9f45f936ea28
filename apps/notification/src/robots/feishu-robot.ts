import { createHmac } from 'node:crypto';
import type { Robot } from '../channels/team-channel.js';
import { jsonOf, jsonRequest, readCode } from './responses.js';

/**
 * Feishu's custom robot (open.feishu.cn/document/client-docs/bot-v3/add-custom-bot). It accepts 100 requests a minute, 5 a second, and 20
 * KB a request. The messages have the type `post` with plain text elements, because in the type `text` a `<at>` would mention people. The
 * signature is an HMAC of an empty text with the key "<seconds>\n<secret>".
 */
export const feishu: Robot = {
  limits: [
    { messages: 100, withinMs: 60_000 },
    { messages: 5, withinMs: 1_000 },
  ],
  // As JSON, a text can need twice as many bytes.
  bytesMax: 8_000,
  needsSecret: false,
  write: ({ title, lines, link }, { url, secret }, nowMs) => {
    const content = [
      ...lines.map((text) => [{ tag: 'text', text }]),
      ...(link === null ? [] : [[{ tag: 'a', text: link, href: link }]]),
    ];
    const timestamp = String(Math.floor(nowMs / 1000));
    const signed =
      secret === null ? {} : { timestamp, sign: createHmac('sha256', `${timestamp}\n${secret}`).digest('base64') };
    return jsonRequest(url, { ...signed, msg_type: 'post', content: { post: { zh_cn: { title, content } } } });
  },
  // 11232: "frequency limited". 9499 is also the code of Feishu's overloaded gateway.
  read: (response) => {
    const { code, StatusCode, msg, StatusMessage } = jsonOf(response);
    return readCode(response, code ?? StatusCode, msg ?? StatusMessage, { 11232: 60_000 });
  },
};
