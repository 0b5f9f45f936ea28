/** A picture, ready to be sent. */
export interface Picture {
  readonly type: string;
  readonly content: Buffer;
}

/** What an entry needs beside its content, so that very many tiny pictures are limited too. */
const entryBytes = 1_024;

/** Keeps the pictures that were last asked for, up to a total size. quick-lru can only limit their number. */
export class PictureMemory {
  /** A map keeps the order of insertion, so the least recently used picture is first. */
  private readonly pictures = new Map<string, Picture>();
  private bytes = 0;

  constructor(private readonly bytesMax: number) {}

  get(name: string): Picture | undefined {
    const picture = this.pictures.get(name);
    if (picture && this.pictures.delete(name)) this.pictures.set(name, picture);
    return picture;
  }

  /** @param name of a picture that is not in this memory */
  add(name: string, picture: Picture): void {
    this.pictures.set(name, picture);
    this.bytes += picture.content.length + entryBytes;
    for (const [oldest, { content }] of this.pictures) {
      if (this.bytes <= this.bytesMax) return;
      this.pictures.delete(oldest);
      this.bytes -= content.length + entryBytes;
    }
  }
}
