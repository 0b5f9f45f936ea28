import { cellText } from './cell.js';

const yes = /^(?:y|yes|true|t|on|1(?:[.,]0+)?|x|[✓✔√☑✅]\uFE0F?|ja|j|wahr|oui|s[ií]|是|有|开启?|启用|支持|允许)$/iu;
const no = /^(?:n|no|false|f|off|-1|0(?:[.,]0+)?|[-–✗✘×☐❌]|nein|falsch|non|否|无|关闭?|不支持|不允许)$/iu;
/** Programs write these for "not set", so beside blank cells they don't make rows differ. */
const unset = /^(?:0(?:[.,]0+)?|false|falsch|f|[-–]|无)$/;
/** Statuses that set a row apart, whatever the other rows say. */
const exception =
  /^(?:inactive|disabled|offline|blocked|expired|invalid|redeemed|used|refurbished|refunded|cancell?ed|unsubscribed|inaktiv|deaktiviert|gesperrt|abgelaufen|ungültig|eingelöst|gebraucht|erstattet|storniert|禁用|停用|不可售|二手|已(?:使用|兑换|核销|过期|作废|退款))$/;
/** Under these headings, having a value at all is the flag, as in `Redeemed at`. */
const eventHeading = /\b(?:redeemed|used|disabled|deleted)\b|eingelöst|(?:使用|兑换|核销)(?:时间|日期)/i;
/** Under these headings any two values are a flag, such as 1 and 2. */
const switchHeading = /\b(?:online|active|enabled|aktiv)\??$|^是否/i;

/** Names, and flags that only affect presentation or handling. They differ between rows in almost every export. */
const cosmeticHeading =
  /name$|feature|review|comment|highlight|top.?(?:seller|artikel)|use config|best.?seller|\bnew\b|attribute? \d|default|thumbnail|\bseo\b|google|sitemap|alert|notif|signature|residential|insur|hervorgehoben|hervorheb|rezension|bewertung|\bneu\b|推荐|新品|热[卖销]|评[价论]|属性 ?\d|保价/i;
/** Numbers under these headings are counts, so 0 and 1 don't mean no and yes. */
const countHeading =
  /\b(?:id|qty|quantity|count|amount|weight|grams|position|sort\w*|rank|incoming|committed|views|watchers|bids)\b|\bmin|min\b|menge|anzahl|gewicht|[数销重]量|数$|排序|序号/i;
const measureHeading =
  /price|cost|value|total|balance|stock|length|width|height|size|year|date|time|preis|wert|bestand|größe|jahr|datum|[价额]|面值|成本|库存|时间|日期/i;
/** Identifiers that exports routinely carry next to the one that is imported. */
const referenceHeading =
  /\b(?:u?u?id|guid|ean|gtin|upc|isbn|asin|mpn|hs|bin)\d*\b|barcode|token|handle|slug|url|manufacturer|supplier|vendor|parent|sells|related|categor|tari[fc]|location|batch|phone|zip|postal|hersteller|lieferant|\bhan\b|zoll|interner schl|kategor|别名|分类|类目|lagerplatz|telefon|条形?码|库位|批次|手机|电话/i;

const code = /^(?:(?=.*\d)(?=.*[A-Za-z_-])[\w#][\w./-]{2,}|[A-Z][A-Z_-]{3,}|\d{4,}|[A-Z\d]{4}(?: [A-Z\d]{3,5}){2,})$/;
/** Dates, ranges, measurements and file names, which can be unique too. */
const notCode =
  /^(?:\d{1,4}[./-](?:\d\d?|[a-z]{3})[./-]\d{1,4}(?:T.*)?|\d{0,2}-[\d.]{1,5}|[\d.]+(?:x[\d.]+)+[a-z]*|[\d.]+(?:k?g|[mc]?[ml]|oz|lbs?|in|[gt]b)|.*\.(?:jpe?g|png|webp|gif|pdf|html?))$/i;

const statusesMax = 8;
/** Uniqueness is judged by this many values, which bounds memory for files of any length. */
const valuesMax = 200;
const valueLengthMax = 64;

/** Watches the values of a column that an import ignores, to tell whether they look significant. */
export class ColumnProfile {
  private readonly values = new Set<string>();
  private readonly heading: string;
  private hasBlanks = false;
  private hasOnlyUniqueCodes = true;

  constructor(heading: string) {
    this.heading = heading.replaceAll(/_|(?<=[a-z])(?=[A-Z])/g, ' ');
  }

  add(cell: string): void {
    if (this.values.size >= valuesMax && cell !== '') return;
    const text = cellText(cell.slice(0, valueLengthMax));
    const value = text.toLowerCase();
    if (value === '' || value === 'null') {
      this.hasBlanks = true;
      return;
    }
    this.hasOnlyUniqueCodes &&= !this.values.has(value) && code.test(text) && !notCode.test(text);
    this.values.add(value);
  }

  /** Whether the column has a yes/no flag or a status that differs between rows. */
  get hasMixedFlags(): boolean {
    const values = [...this.values];
    if (cosmeticHeading.test(this.heading)) return false;
    const isSetInSomeRows = this.hasBlanks && values.some((value) => !unset.test(value));
    if (eventHeading.test(this.heading) && isSetInSomeRows) return true;
    if (values.length > statusesMax) return false;
    if (values.some((value) => exception.test(value))) return values.length > 1 || this.hasBlanks;
    if (countHeading.test(this.heading) && this.isNumeric) return false;
    const yeses = values.filter((value) => yes.test(value)).length;
    const noes = values.filter((value) => no.test(value)).length;
    // Words can have a third state, such as `notify`. Beside other numbers, 0 and 1 are just numbers.
    const othersMax = this.isNumeric ? 0 : 1;
    if (yeses > 0 && noes > 0) return values.length - yeses - noes <= othersMax;
    if (yeses + noes === values.length) return isSetInSomeRows;
    return values.length === 2 && switchHeading.test(this.heading);
  }

  /** Whether each row has a code of its own, such as a SKU, a serial number or a PIN. */
  get hasUniqueCodes(): boolean {
    if (!this.hasOnlyUniqueCodes || this.values.size < 2) return false;
    return this.isReference || !this.isNumeric || ![countHeading, measureHeading].some((one) => one.test(this.heading));
  }

  /** Whether the heading names a routine identifier, such as a barcode or a database ID. */
  get isReference(): boolean {
    return referenceHeading.test(this.heading);
  }

  private get isNumeric(): boolean {
    return [...this.values].every((value) => /^-?[\d.,]+$/.test(value));
  }
}
