import { createInterface, type Interface } from 'node:readline/promises';
import { Writable } from 'node:stream';

/** Asks questions at a terminal. */
export class Terminal {
  private isHidden = false;
  private readonly reader: Interface;

  constructor() {
    const output = new Writable({
      write: (chunk: Buffer, _encoding, done) => {
        if (!this.isHidden) process.stdout.write(chunk);
        done();
      },
    });
    // Without a history, the arrow keys cannot show an earlier secret.
    this.reader = createInterface({ input: process.stdin, output, terminal: true, historySize: 0 });
  }

  /** @throws AbortError after Ctrl-C or Ctrl-D */
  async ask(question: string, isSecret: boolean): Promise<string> {
    process.stdout.write(`\n${question}\n`);
    const answer = this.reader.question('> ');
    this.isHidden = isSecret;
    try {
      return (await answer).trim();
    } finally {
      this.isHidden = false;
      if (isSecret) process.stdout.write('\n');
    }
  }

  close(): void {
    this.reader.close();
  }
}
