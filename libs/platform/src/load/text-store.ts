/** Enough for thousands of texts, so that few blocks are allocated. */
const blockBytes = 4 * 2 ** 20;

/**
 * Stores a short latin1 text for each buyer, outside of V8's heap. There, the tokens of a million buyers would make each garbage
 * collection stop the load generator for hundreds of milliseconds.
 */
export class TextStore {
  private readonly blocks: Buffer[] = [];
  private readonly blockOf: Uint32Array;
  private readonly startOf: Uint32Array;
  private readonly lengthOf: Uint16Array;
  /** Used bytes of the last block. */
  private used = blockBytes;

  constructor(buyersMax: number) {
    this.blockOf = new Uint32Array(buyersMax);
    this.startOf = new Uint32Array(buyersMax);
    this.lengthOf = new Uint16Array(buyersMax);
  }

  /** @throws if the text is too long */
  set(buyer: number, text: string): void {
    if (text.length > 0xffff) throw new RangeError(`a text of ${text.length} characters is too long to store`);
    if (this.used + text.length > blockBytes) {
      this.blocks.push(Buffer.allocUnsafeSlow(blockBytes));
      this.used = 0;
    }
    this.blockOf[buyer] = this.blocks.length - 1;
    this.startOf[buyer] = this.used;
    this.lengthOf[buyer] = text.length;
    this.used += this.blocks.at(-1)!.write(text, this.used, 'latin1');
  }

  /** The text of this buyer; empty if there is none. */
  get(buyer: number): string {
    const start = this.startOf[buyer]!;
    const length = this.lengthOf[buyer]!;
    return length === 0 ? '' : this.blocks[this.blockOf[buyer]!]!.toString('latin1', start, start + length);
  }
}
