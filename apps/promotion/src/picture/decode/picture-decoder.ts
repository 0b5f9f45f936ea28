import { Injectable } from '@nestjs/common';
import { accept, picturePixelsMax, refuse, type Outcome, type Refusal } from '@floodgate/contracts';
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
    if (this.tasks.waitingCount >= waitingMax) return refuse('OVERLOADED', 'Too many pictures wait to be resized.');
    const decoded = await this.tasks.ask({ file, isStrict });
    return decoded.result === 'decoded' ? accept(decoded) : refusalOf(decoded);
  }
}

function refusalOf(decoded: Exclude<Decoded, { result: 'decoded' }>): Refusal {
  const tooLarge = (detail: string): Refusal => refuse('PAYLOAD_TOO_LARGE', detail);
  switch (decoded.result) {
    case 'damaged':
      return refuse('UNSUPPORTED_MEDIA_TYPE', 'The picture is damaged or incomplete. Export it again.');
    case 'too-many-pixels': {
      const frames = decoded.frames > 1 ? ` in each of ${decoded.frames} frames` : '';
      const limit = `At most ${picturePixelsMax / 1e6} megapixels are allowed.`;
      return tooLarge(`The picture has ${decoded.width} × ${decoded.height} pixels${frames}. ${limit}`);
    }
    case 'too-long':
      return tooLarge(
        `The picture is too long, with ${decoded.width} × ${decoded.height} pixels. Split it into parts.`,
      );
    case 'too-complex':
      return tooLarge('The picture needs too much memory or time to be read. Save it with fewer pixels.');
    case 'timed-out':
      return refuse('OVERLOADED', 'The platform is too busy to resize the picture.');
  }
}
