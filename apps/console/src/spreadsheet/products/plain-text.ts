import { decodeHTMLStrict } from 'entities/decode';

const markup =
  /<\/?(?:p|br|div|span|ul|ol|li|h\d|b|i|u|a|em|strong|table|img|meta|font|script|style)(?:\s[^<>]*)?\/?>/i;

/**
 * The text of a description that a shop system has stored as HTML. The result is only ever shown as text. `DOMParser`
 * would run paragraphs and list items together.
 */
export function plainText(html: string): string {
  const text = markup.test(html)
    ? html
        .replaceAll(/<(script|style)\b.*?<\/\1>|<!--.*?-->/gis, '')
        .replaceAll(/<li\b[^<>]*>\s*/gi, '\n• ')
        .replaceAll(/<\/?(?:p|br|div|ul|ol|h\d|tr)\b[^<>]*>/gi, '\n')
        .replaceAll(/<\/t[dh]>/gi, ' ')
        .replaceAll(/<\/?[a-z][^<>]*>/gi, '')
        .split('\n')
        .map((line) => line.trim())
        .filter(Boolean)
        .join('\n')
    : html;
  return decodeHTMLStrict(text).replaceAll('\u00A0', ' ');
}
