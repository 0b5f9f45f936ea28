import { Controller } from '@nestjs/common';
import { pictureFormatOf, refuse, type Actor } from '@floodgate/contracts';
import { Batcher } from '@floodgate/platform';
import { Operation, type Answer, type Call } from '../openapi/operation.decorator.js';
import { Services } from '../services.js';

/** Each upload is a message of up to 7 MB, which promotion has in memory several times. So a gateway sends only a few at once. */
const sendingMax = 2;
const waitingMax = 32;

interface Upload {
  actor: Actor;
  file: Buffer;
}

/** Passes uploaded pictures on to promotion. */
@Controller()
export class PictureUploadController {
  private readonly uploads = new Batcher((uploads: Upload[]) => Promise.all(uploads.map((one) => this.store(one))), {
    sizeMax: 1,
    batchesInFlightMax: sendingMax,
  });

  constructor(private readonly services: Services) {}

  @Operation('uploadPicture', { raw: true })
  async uploadPicture({ actor, request }: Call<'uploadPicture'>): Promise<Answer> {
    const file = Buffer.isBuffer(request.body) ? request.body : Buffer.alloc(0);
    const format = pictureFormatOf(file);
    if (!format.ok) return format;
    if (this.uploads.waitingCount >= waitingMax) return refuse('OVERLOADED', 'Too many uploads are under way.');
    return this.uploads.ask({ actor, file });
  }

  private store({ actor, file }: Upload): Promise<Answer> {
    return this.services.ask('store-picture', { actor, content: file.toString('base64') });
  }
}
