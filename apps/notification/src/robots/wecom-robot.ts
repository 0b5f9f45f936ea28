import type { Robot } from '../channels/team-channel.js';
import { jsonOf, jsonRequest, plainText, readCode } from './responses.js';

/**
 * WeCom's group robot (企业微信群机器人, developer.work.weixin.qq.com/document/path/91770). It accepts 20 messages a minute of up to 2,048 bytes of
 * text. Markdown is not used, because it cannot be escaped. `<@userid>` mentions a person even in plain text, so `<@` is removed. The key
 * is in the URL, and there is no signature.
 */
export const wecom: Robot = {
  limits: [{ messages: 20, withinMs: 60_000 }],
  bytesMax: 2_048,
  needsSecret: false,
  write: (message, { url }) =>
    jsonRequest(url, {
      msgtype: 'text',
      text: { content: plainText(message).replaceAll('<@', '(@'), mentioned_list: [], mentioned_mobile_list: [] },
    }),
  // 45009: "api freq out of limit".
  read: (response) => {
    const { errcode, errmsg } = jsonOf(response);
    return readCode(response, errcode, errmsg, { 45009: 60_000 });
  },
};
