import { Controller } from '@nestjs/common';
import {
  accept,
  hasRight,
  merchantOf,
  pictureFormatOf,
  refuse,
  refuseCursor,
  type Answer,
  type Ask,
} from '@floodgate/contracts';
import { Answers } from '@floodgate/platform';
import { PictureStore } from './picture.store.js';

/** Lets merchants upload pictures, and gateways read them. */
@Controller()
export class PictureController {
  constructor(private readonly pictures: PictureStore) {}

  @Answers('store-picture')
  async store({ actor, content }: Ask<'store-picture'>): Promise<Answer<'store-picture'>> {
    if (!hasRight(actor, 'sell')) return notAMerchant();
    const file = Buffer.from(content, 'base64');
    const format = pictureFormatOf(file);
    return format.ok ? this.pictures.add(actor, file, format.value) : format;
  }

  @Answers('list-pictures')
  async list({ actor, cursor, limit }: Ask<'list-pictures'>): Promise<Answer<'list-pictures'>> {
    if (!hasRight(actor, 'sell')) return notAMerchant();
    if (cursor !== null && !/^[1-9][0-9]{0,17}$/.test(cursor)) return refuseCursor();
    return accept(await this.pictures.page(merchantOf(actor), cursor, limit));
  }

  @Answers('find-pictures')
  async find({ names }: Ask<'find-pictures'>): Promise<Answer<'find-pictures'>> {
    return { pictures: await this.pictures.find(names) };
  }

  @Answers('read-picture')
  async read({ name, offset }: Ask<'read-picture'>): Promise<Answer<'read-picture'>> {
    const part = await this.pictures.readPart(name, offset);
    return part?.length ? accept(part.toString('base64')) : refuse('NOT_FOUND', 'There is no such picture.');
  }
}

const notAMerchant = () => refuse('FORBIDDEN', 'Pictures belong to merchants.');
