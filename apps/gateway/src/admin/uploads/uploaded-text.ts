import { decoderFor } from '@floodgate/contracts/tables';

/** The first bytes of files that are not text, with the advice for the merchant. */
const foreignFiles: readonly (readonly [start: string, problem: string])[] = [
  ['PK\x03', 'is an Excel or LibreOffice workbook: save the sheet as CSV UTF-8'],
  ['\xD0\xCF\x11', 'is a legacy Excel workbook: save the sheet as CSV UTF-8'],
  ['\x1F\x8B', 'is compressed: unpack it first'],
  ['%PD', 'is a PDF: export the list as CSV'],
  ['{\\r', 'is a document with formatted text: save it as plain text'],
];
/** Enough for a byte-order mark, and for the signatures above. */
const startBytes = 3;

/** The text of an uploaded file, in the encoding that its byte-order mark or the request names. */
export class UploadedText {
  /** Why the file is not text, once that is known. */
  error: string | null = null;
  private start = Buffer.alloc(0);
  private decoder: ReturnType<typeof decoderFor> | null = null;

  constructor(private readonly encoding: string) {}

  decode(bytes: Buffer, isLast: boolean): string {
    if (this.decoder) return this.decoder.decode(bytes, { stream: !isLast });
    this.start = Buffer.concat([this.start, bytes]);
    if (this.start.length < startBytes && !isLast) return '';
    const first = this.start.toString('latin1', 0, startBytes);
    this.error = foreignFiles.find(([known]) => first.startsWith(known))?.[1] ?? null;
    this.decoder = decoderFor(this.start, this.encoding);
    return this.decode(this.start, isLast);
  }
}
