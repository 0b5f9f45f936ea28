/** A picture, ready to be sent. */
export interface Picture {
  readonly type: string;
  readonly content: Buffer;
  /** When promotion was last asked whether the picture exists, by `performance.now()`. */
  checkedAtMs: number;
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

  add(name: string, picture: Picture): void {
    this.delete(name);
    this.pictures.set(name, picture);
    this.bytes += picture.content.length + entryBytes;
    for (const oldest of this.pictures.keys()) {
      if (this.bytes <= this.bytesMax) return;
      this.delete(oldest);
    }
  }

  delete(name: string): void {
    const picture = this.pictures.get(name);
    if (picture && this.pictures.delete(name)) this.bytes -= picture.content.length + entryBytes;
  }
}
