import type { TeamMessage } from '../channels/team-channel.js';

const bytes = (text: string): number => Buffer.byteLength(text, 'utf8');
const bytesOf = ({ title, lines, link }: TeamMessage): number =>
  [title, ...lines, ...(link === null ? [] : [link])].reduce((sum, part) => sum + bytes(part) + 1, 0);
/** Space for "and 12345 more". */
const restBytes = 24;
const titlesBytesMax = 200;

/**
 * Combines the waiting messages of a channel, in their order, into one message of at most `bytesMax` bytes. So hundreds of alerts count as
 * one message for the robot's rate limit. If messages do not fit, the text ends with their number ("and 7 more").
 */
export function combine(messages: readonly TeamMessage[], bytesMax: number): TeamMessage {
  const [first] = messages;
  if (first && messages.length === 1) return clipped(first, bytesMax);
  const combined = { title: titleOf(messages, bytesMax), lines: [] as string[], link: null };
  let shown = 0;
  for (const { title, lines, link } of messages) {
    const part = [`- ${title}`, ...lines.map((line) => `  ${line}`), ...(link === null ? [] : [`  ${link}`])];
    if (bytesOf({ ...combined, lines: [...combined.lines, ...part] }) + restBytes > bytesMax) break;
    combined.lines.push(...part);
    shown++;
  }
  if (shown === 0 && first)
    return { ...clipped({ ...first, title: `${first.title} (and ${messages.length - 1} more)` }, bytesMax) };
  return shown === messages.length
    ? combined
    : { ...combined, lines: [...combined.lines, `and ${messages.length - shown} more`] };
}

/** An inbox or a phone's lock screen shows only the title, so it names what the messages are about. */
function titleOf(messages: readonly TeamMessage[], bytesMax: number): string {
  const titles = [...new Set(messages.map(({ title }) => title))].join('; ');
  return `${messages.length} messages: ${cut(titles, Math.min(titlesBytesMax, bytesMax / 8))}`;
}

/** Shortens a message that is too long: keeps the title, and as many lines as fit. */
function clipped(message: TeamMessage, bytesMax: number): TeamMessage {
  if (bytesOf(message) <= bytesMax) return message;
  const link = message.link !== null && bytes(message.link) < bytesMax / 2 ? message.link : null;
  const title = cut(message.title, Math.floor(bytesMax / 4));
  const lines: string[] = [];
  for (const line of message.lines) {
    const left = bytesMax - restBytes - bytesOf({ title, lines, link });
    if (left <= 0) break;
    lines.push(cut(line, left - 1));
  }
  return { title, lines, link };
}

/** Cuts a text to at most `bytesMax` bytes without splitting a character, and appends "…". */
function cut(text: string, bytesMax: number): string {
  if (bytes(text) <= bytesMax) return text;
  let kept = '';
  for (const character of text) {
    if (bytes(kept) + bytes(character) + 3 > bytesMax) break;
    kept += character;
  }
  return `${kept}…`;
}
