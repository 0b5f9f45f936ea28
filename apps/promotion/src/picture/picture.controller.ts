import { hash } from 'node:crypto';
import { Controller } from '@nestjs/common';
import {
  accept,
  hasRight,
  isPictureName,
  merchantOf,
  pictureFormatOf,
  refuse,
  refuseCursor,
  type ResponseOf,
  type RequestOf,
} from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { PictureDecoder } from './decode/picture-decoder.js';
import { OldPicturesJob } from './old-pictures.job.js';
import { PictureSizeStore } from './picture-size.store.js';
import { PictureStore } from './picture.store.js';

/** Lets merchants upload and remove pictures, and gateways read them. */
@Controller()
export class PictureController {
  constructor(
    private readonly pictures: PictureStore,
    private readonly sizes: PictureSizeStore,
    private readonly decoder: PictureDecoder,
    private readonly oldPictures: OldPicturesJob,
  ) {}

  @Answers('store-picture')
  async store({ actor, content }: RequestOf<'store-picture'>): Promise<ResponseOf<'store-picture'>> {
    if (!hasRight(actor, 'sell')) return notAMerchant();
    const file = Buffer.from(content, 'base64');
    const format = pictureFormatOf(file);
    if (!format.ok) return format;
    const name = `${hash('sha256', file, 'hex')}.${format.value.extension}`;
    const early = await this.pictures.earlyOutcome(merchantOf(actor), name);
    if (early) return early;
    const files = await this.decoder.decode(file, true);
    return files.ok ? this.pictures.add(actor, { name, type: format.value.type }, files.value) : files;
  }

  @Answers('remove-picture')
  async remove({ actor, name }: RequestOf<'remove-picture'>): Promise<ResponseOf<'remove-picture'>> {
    const isOperator = hasRight(actor, 'operate');
    if (!isOperator && !hasRight(actor, 'sell')) return notAMerchant();
    const merchantId = isOperator ? null : merchantOf(actor);
    const isRemoved = isPictureName(name) && (await this.pictures.remove(actor.accountId, name, merchantId));
    return isRemoved ? accept(null) : notFound();
  }

  @Answers('listPictures')
  async list({ actor, query }: RequestOf<'listPictures'>): Promise<ResponseOf<'listPictures'>> {
    const { cursor = null, limit } = query;
    if (!hasRight(actor, 'sell')) return notAMerchant();
    if (cursor !== null && !/^[1-9][0-9]{0,17}$/.test(cursor)) return refuseCursor();
    return accept(await this.pictures.page(merchantOf(actor), cursor, limit));
  }

  @Answers('find-pictures')
  async find({ names }: RequestOf<'find-pictures'>): Promise<ResponseOf<'find-pictures'>> {
    return { pictures: await this.pictures.find(names) };
  }

  @Answers('read-picture-size')
  async readSize({ name, size, offset }: RequestOf<'read-picture-size'>): Promise<ResponseOf<'read-picture-size'>> {
    let part = await this.sizes.readPart(name, size, offset);
    if (!part) {
      const refusal = await this.oldPictures.resize(name);
      if (refusal) return refusal;
      part = await this.sizes.readPart(name, size, offset);
    }
    return part?.content ? accept(part) : notFound();
  }
}

const notFound = () => refuse('NOT_FOUND', 'picture-not-found');
const notAMerchant = () => refuse('FORBIDDEN', 'pictures-need-merchant');
