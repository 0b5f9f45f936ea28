import { Injectable } from '@nestjs/common';
import { refuse, type Outcome, type UploadView } from '@floodgate/contracts';
import type { StreamedBody } from '../../http/streamed-body.js';
import { Upload, uploadBytesMax, uploadTooLarge, type UploadedList } from './upload.js';

/** Concurrent uploads per process. Each keeps a few chunks in memory, and loads the service that stores them. */
const uploadsMax = 4;

/** Runs the uploads of all kinds of lists. */
@Injectable()
export class Uploads {
  private running = 0;

  async run<Item>(list: UploadedList<Item>, body: StreamedBody): Promise<Outcome<UploadView>> {
    if (body.declaredBytes > uploadBytesMax) return uploadTooLarge;
    if (this.running >= uploadsMax) return refuse('OVERLOADED', 'too-many-uploads');
    this.running++;
    try {
      // Node discards the unread rest after the response. Destroying the stream would close the connection before the
      // answer.
      return await new Upload(list, body).run(
        body.stream.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>,
      );
    } finally {
      this.running--;
    }
  }
}
