import { Injectable } from '@nestjs/common';
import {
  accept,
  because,
  picturePixelsMax,
  refuse,
  type Cause,
  type Outcome,
  type Refusal,
} from '@floodgate/contracts';
import { Batcher } from '@floodgate/platform';
import { decodePicture, type Decoded, type Sizes } from './decode-picture.js';

/** Each waiting picture holds up to 5 MB, and its message 7 MB more. */
const waitingMax = 8;

/** A picture without metadata: in its own format, and in the other sizes. */
export interface PictureFiles {
  full: Buffer;
  sizes: Sizes;
}

interface Task {
  file: Buffer;
  isStrict: boolean;
}

/** Decodes one picture at a time, so that pictures need at most one CPU core and the memory of one decoder. */
@Injectable()
export class PictureDecoder {
  private readonly tasks = new Batcher(
    (tasks: Task[]) => Promise.all(tasks.map(({ file, isStrict }) => decodePicture(file, { isStrict }))),
    { sizeMax: 1, batchesInFlightMax: 1 },
  );

  /**
   * Refuses with `UNSUPPORTED_MEDIA_TYPE` or `PAYLOAD_TOO_LARGE` because of the file, and with `OVERLOADED` if another try may work.
   * @param isStrict false: also takes a picture that is partly damaged, or too long to be read
   */
  async decode(file: Buffer, isStrict: boolean): Promise<Outcome<PictureFiles>> {
    if (this.tasks.waitingCount >= waitingMax) return refuse('OVERLOADED', 'too-many-resizes');
    const decoded = await this.tasks.request({ file, isStrict });
    return decoded.result === 'decoded' ? accept(decoded) : refusalOf(decoded);
  }
}

function refusalOf(decoded: Exclude<Decoded, { result: 'decoded' }>): Refusal {
  const tooLarge = (cause: Cause): Refusal => refuse('PAYLOAD_TOO_LARGE', cause);
  switch (decoded.result) {
    case 'damaged':
      return refuse('UNSUPPORTED_MEDIA_TYPE', 'picture-damaged');
    case 'too-many-pixels': {
      const { width, height, frames } = decoded;
      return tooLarge(
        because('picture-too-many-pixels', { width, height, frames, maxMegapixels: picturePixelsMax / 1e6 }),
      );
    }
    case 'too-long':
      return tooLarge(because('picture-too-long', { width: decoded.width, height: decoded.height }));
    case 'too-complex':
      return tooLarge('picture-too-complex');
    case 'timed-out':
      return refuse('OVERLOADED', 'resize-timed-out');
  }
}
