import { Inject, Injectable } from '@nestjs/common';
import {
  accept,
  megabyte,
  pictureBytesMax,
  pictureFindsMax,
  pictureFormatOf,
  pictureSizes,
  refuse,
  type Outcome,
  type Refusal,
  type ServedPictureSize,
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
/**
 * After this time, a request for a picture in memory also asks whether it was removed. After twice this time, the request waits for the
 * answer. So a removed picture is offline within a minute, and the crowd that asks for another one never waits.
 */
const checkAfterMs = 25_000;

interface Found {
  name: string;
  hasSizes: boolean;
}

interface PictureFile extends Found {
  size: ServedPictureSize;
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
  private readonly reads = this.reader(readsMax);
  /** A picture of an earlier release is resized when it is first read. That must not hold up the others. */
  private readonly slowReads = this.reader(1);

  constructor(
    @Inject(gatewayConfigToken) config: GatewayConfig,
    private readonly services: Services,
  ) {
    this.memory = new PictureMemory(config.PICTURE_MEMORY_MB * megabyte);
  }

  /** Refuses with `NOT_FOUND`, `OVERLOADED` or `UNAVAILABLE`. Refusals are not remembered: the picture may be uploaded in a moment. */
  async get(name: string, size: ServedPictureSize): Promise<Outcome<Picture>> {
    const key = `${name}/${size}`;
    const known = this.memory.get(key);
    const ageMs = known ? performance.now() - known.checkedAtMs : Infinity;
    if (known && ageMs < checkAfterMs) return accept(known);
    const load = this.sharedLoad(key, () => (known ? this.check(name, known) : this.load(key, name, size)));
    if (!known || ageMs >= 2 * checkAfterMs) return load;
    load.catch(() => undefined); // The next request tries again.
    return accept(known);
  }

  /** The picture, if it is in memory and was checked lately. */
  inMemory(name: string, size: ServedPictureSize): Picture | undefined {
    const known = this.memory.get(`${name}/${size}`);
    return known && performance.now() - known.checkedAtMs < checkAfterMs ? known : undefined;
  }

  /** Drops all sizes of a picture from this gateway's memory. */
  forget(name: string): void {
    for (const size of ['full', ...pictureSizes()]) this.memory.delete(`${name}/${size}`);
  }

  private async sharedLoad(key: string, start: () => Promise<Outcome<Picture>>): Promise<Outcome<Picture>> {
    const begun = this.loading.get(key);
    if (begun) return begun;
    if (this.loading.size >= missesMax) return refuse('OVERLOADED', 'too-many-picture-loads');
    const load = start().finally(() => this.loading.delete(key));
    this.loading.set(key, load);
    return load;
  }

  /** While promotion does not answer, the picture stays. */
  private async check(name: string, known: Picture): Promise<Outcome<Picture>> {
    const found = await this.finds.request(name);
    if (!found.ok && found.code === 'NOT_FOUND') {
      this.forget(name);
      return found;
    }
    known.checkedAtMs = performance.now();
    return accept(known);
  }

  private async load(key: string, name: string, size: ServedPictureSize): Promise<Outcome<Picture>> {
    const found = await this.finds.request(name);
    if (!found.ok) return found;
    const reads = found.value.hasSizes ? this.reads : this.slowReads;
    const picture = await reads.request({ ...found.value, size });
    if (picture.ok) this.memory.add(key, picture.value);
    return picture;
  }

  private async find(names: string[]): Promise<Outcome<Found>[]> {
    const response = await this.services.request('find-pictures', { names });
    if (isRefusal(response)) return names.map(() => response);
    const existing = new Map(response.pictures.map((one) => [one.name, accept(one)]));
    return names.map((name) => existing.get(name) ?? noSuchPicture());
  }

  private reader(batchesInFlightMax: number): Batcher<PictureFile, Outcome<Picture>> {
    return new Batcher((files) => Promise.all(files.map((one) => this.read(one))), { sizeMax: 1, batchesInFlightMax });
  }

  private async read({ name, size }: PictureFile): Promise<Outcome<Picture>> {
    let content: Buffer | undefined;
    for (let offset = 0; !content || offset < content.length;) {
      const part = await this.services.request('read-picture-size', { name, size, offset });
      if (!part.ok) return part;
      content ??= Buffer.alloc(part.value.bytes);
      if (content.length !== part.value.bytes) return refuse('UNAVAILABLE', 'picture-replaced');
      offset += content.write(part.value.content, offset, 'base64');
    }
    const format = pictureFormatOf(content.subarray(0, pictureBytesMax));
    if (!format.ok) return noSuchPicture();
    return accept({ type: format.value.type, content, checkedAtMs: performance.now() });
  }
}

export const noSuchPicture = (): Refusal => refuse('NOT_FOUND', 'picture-not-found');
