import { Inject, Injectable } from '@nestjs/common';
import {
  accept,
  isPictureName,
  megabyte,
  pictureFindsMax,
  pictureFormatOf,
  refuse,
  type Outcome,
} from '@floodgate/contracts';
import { Batcher } from '@floodgate/platform';
import { gatewayConfigToken, type GatewayConfig } from '../config.js';
import { isRefusal, Services } from '../services.js';
import { PictureMemory, type Picture } from './picture-memory.js';

/** Promotion gets at most ten questions a second from a gateway, however many unknown names the gateway gets. */
const findPaceMs = 100;
/** The pictures that are read at the same time. */
const readsMax = 4;
/** The names that may wait for promotion. With more, they would wait for longer than a page does. */
const missesMax = 10_000;

interface Found {
  name: string;
  bytes: number;
}

/** Has the uploaded pictures: in memory, or else from promotion. */
@Injectable()
export class Pictures {
  private readonly memory: PictureMemory;
  /** All requests for a picture share one load. */
  private readonly loading = new Map<string, Promise<Outcome<Picture>>>();
  private readonly finds = new Batcher((names: string[]) => this.find(names), {
    sizeMax: pictureFindsMax,
    sizeEarly: Infinity,
    batchesInFlightMax: 1,
    paceMs: () => findPaceMs,
  });
  /** Only pictures that exist come here, so unknown names do not hold them up. */
  private readonly reads = new Batcher((found: Found[]) => Promise.all(found.map((one) => this.read(one))), {
    sizeMax: 1,
    batchesInFlightMax: readsMax,
  });

  constructor(
    @Inject(gatewayConfigToken) config: GatewayConfig,
    private readonly services: Services,
  ) {
    this.memory = new PictureMemory(config.PICTURE_MEMORY_MB * megabyte);
  }

  /** Refuses with `NOT_FOUND`, `OVERLOADED` or `UNAVAILABLE`. Refusals are not remembered: the picture may be uploaded in a moment. */
  async get(name: string): Promise<Outcome<Picture>> {
    const known = this.memory.get(name);
    if (known) return accept(known);
    if (!isPictureName(name)) return notFound();
    const begun = this.loading.get(name);
    if (begun) return begun;
    if (this.loading.size >= missesMax) return refuse('OVERLOADED', 'Too many pictures are being loaded.');
    const load = this.load(name).finally(() => this.loading.delete(name));
    this.loading.set(name, load);
    return load;
  }

  private async load(name: string): Promise<Outcome<Picture>> {
    const found = await this.finds.ask(name);
    const picture = found.ok ? await this.reads.ask(found.value) : found;
    if (picture.ok) this.memory.add(name, picture.value);
    return picture;
  }

  private async find(names: string[]): Promise<Outcome<Found>[]> {
    const answer = await this.services.ask('find-pictures', { names });
    if (isRefusal(answer)) return names.map(() => answer);
    const existing = new Map(answer.pictures.map((one) => [one.name, accept(one)]));
    return names.map((name) => existing.get(name) ?? notFound());
  }

  private async read({ name, bytes }: Found): Promise<Outcome<Picture>> {
    const content = Buffer.alloc(bytes);
    for (let offset = 0; offset < bytes;) {
      const part = await this.services.ask('read-picture', { name, offset });
      if (!part.ok) return part;
      offset += content.write(part.value, offset, 'base64');
    }
    const format = pictureFormatOf(content);
    return format.ok ? accept({ type: format.value.type, content }) : notFound();
  }
}

const notFound = () => refuse('NOT_FOUND', 'There is no such picture.');
