import { Controller } from '@nestjs/common';
import { pictureFormatOf, refuse, type Actor } from '@floodgate/contracts';
import { Batcher } from '@floodgate/platform';
import { Operation, type OperationResult, type Call } from '../openapi/operation.decorator.js';
import { Services } from '../services.js';
import { Pictures } from './pictures.js';
import { reading } from './upload-admission.js';

/** Each upload is a message of up to 7 MB, which promotion has in memory several times. So a gateway sends only a few at once. */
const sendingMax = 2;

interface Upload {
  actor: Actor;
  file: Buffer;
}

/** Passes uploads and removals on to promotion. A gateway never decodes a picture. */
@Controller()
export class PictureController {
  private readonly uploads = new Batcher((uploads: Upload[]) => Promise.all(uploads.map((one) => this.store(one))), {
    sizeMax: 1,
    batchesInFlightMax: sendingMax,
  });

  constructor(
    private readonly services: Services,
    private readonly pictures: Pictures,
  ) {}

  @Operation('uploadPicture', { raw: true })
  async uploadPicture({ actor, request }: Call<'uploadPicture'>): Promise<OperationResult> {
    const file = Buffer.isBuffer(request.body) ? request.body : Buffer.alloc(0);
    const format = pictureFormatOf(file);
    if (!format.ok) return format;
    // UploadAdmission no longer counts the files of callers who have disconnected, but they still wait here.
    if (this.uploads.waitingCount >= reading.all) return refuse('OVERLOADED', 'too-many-uploads');
    return this.uploads.request({ actor, file });
  }

  @Operation('removePicture')
  async removePicture({ actor, path: { name } }: Call<'removePicture'>): Promise<OperationResult> {
    const response = await this.services.request('remove-picture', { actor, name });
    if (response.ok) this.pictures.forget(name);
    return response;
  }

  private store({ actor, file }: Upload): Promise<OperationResult> {
    return this.services.request('store-picture', { actor, content: file.toString('base64') });
  }
}
