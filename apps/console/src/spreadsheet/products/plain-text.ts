const markup =
  /<\/?(?:p|br|div|span|ul|ol|li|h\d|b|i|u|a|em|strong|table|img|meta|font|script|style)(?:\s[^<>]*)?\/?>/i;

const named = new Map(
  Object.entries({
    amp: '&',
    lt: '<',
    gt: '>',
    quot: '"',
    apos: "'",
    nbsp: ' ',
    szlig: 'ß',
    euro: '€',
    pound: '£',
    yen: '¥',
    ndash: '–',
    mdash: '—',
    hellip: '…',
    lsquo: '‘',
    rsquo: '’',
    ldquo: '“',
    rdquo: '”',
    bdquo: '„',
    bull: '•',
    reg: '®',
    copy: '©',
    trade: '™',
    deg: '°',
    times: '×',
    middot: '·',
    frac12: '½',
    sup2: '²',
  }),
);
/** `&auml;` is a letter with one of these. */
const accents = new Map(
  Object.entries({
    uml: '\u0308',
    acute: '\u0301',
    grave: '\u0300',
    circ: '\u0302',
    tilde: '\u0303',
    cedil: '\u0327',
    ring: '\u030A',
  }),
);

function characterOf(entity: string, name: string): string {
  const point = name.startsWith('#') ? Number(`0${name.slice(1)}`) : 0;
  if (point >= 0x20 && point <= 0x10_ffff) return String.fromCodePoint(point);
  const accent = accents.get(name.slice(1));
  return named.get(name) ?? (accent ? (name.charAt(0) + accent).normalize() : entity);
}

/** The text of a description that a shop system has stored as HTML. The result is only ever shown as text. */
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
  return text.replaceAll(/&(#?\w{1,8});/g, characterOf);
}
