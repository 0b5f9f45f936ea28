import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const inPromotion = (name: string) => ({ path: 'apps/promotion/src/picture/picture.int-spec.ts', name });
const inGateway = (name: string) => ({ path: 'apps/gateway/src/pictures/pictures.spec.ts', name });

/** Mutants of uploaded pictures. */
export const pictureMutants: readonly Mutant[] = [
  {
    name: 'any-file-is-a-picture',
    guard: 'only JPEG, PNG, WebP and AVIF are stored and served',
    file: 'libs/contracts/src/picture-file.ts',
    find: 'formats.find(([signature]) => signature.test(head))',
    replace: 'formats[0]',
    test: inGateway('is refused, and not passed on'),
  },
  {
    name: 'picture-of-any-size',
    guard: 'a picture has at most 5 MB',
    file: 'libs/contracts/src/picture-file.ts',
    find: 'file.length > pictureBytesMax',
    replace: 'false',
    test: { path: 'libs/contracts/src/picture-file.spec.ts', name: 'takes 5 MB, and not a byte more' },
  },
  {
    name: 'picture-total-unlocked',
    guard: "simultaneous uploads cannot exceed the merchant's total",
    file: 'apps/promotion/src/picture/picture.store.ts',
    find: 'pg_advisory_xact_lock(hashtextextended($1, 0))',
    replace: 'hashtextextended($1, 0)',
    test: inPromotion('is refused above the total'),
  },
  {
    name: 'missing-picture-accepted',
    guard: 'a sale cannot name an uploaded picture that its merchant does not have',
    file: 'apps/promotion/src/picture/picture-use.ts',
    find: 'missing.length > 0',
    replace: 'false',
    test: inPromotion('a picture that the merchant does not have is refused'),
  },
  {
    name: 'picture-removed-under-a-draft',
    guard: 'a picture is not removed while a transaction begins to use it',
    file: 'apps/promotion/src/picture/picture-use.ts',
    find: ' FOR KEY SHARE',
    replace: '',
    test: inPromotion('keeps a picture that an open transaction begins to use'),
  },
  {
    name: 'used-picture-removed',
    guard: 'the pictures of sales are not removed',
    file: 'apps/promotion/src/picture/unused-pictures.job.ts',
    find: 'await this.markSales(merchantId, stopping);',
    replace: '',
    test: inPromotion('keeps the picture of'),
  },
  {
    name: 'picture-loaded-for-each',
    guard: 'simultaneous requests for a picture cause one load',
    file: 'apps/gateway/src/pictures/pictures.ts',
    find: 'if (begun) return begun;',
    replace: '',
    test: inGateway('is loaded once for many simultaneous requests'),
  },
  {
    name: 'unknown-pictures-flood',
    guard: 'unknown names cause few questions to promotion',
    file: 'apps/gateway/src/pictures/pictures.ts',
    find: 'await this.finds.ask(name)',
    replace: '(await this.find([name]))[0]!',
    test: inGateway('is served among many unknown names'),
  },
  {
    name: 'picture-memory-unbounded',
    guard: "a gateway's pictures need a limited memory",
    file: 'apps/gateway/src/pictures/picture-memory.ts',
    find: 'this.bytes <= this.bytesMax',
    replace: 'true',
    test: inGateway('leaves a full memory'),
  },
  {
    name: 'picture-uploads-pile-up',
    guard: 'only a limited number of uploads waits for promotion',
    file: 'apps/gateway/src/pictures/picture-upload.controller.ts',
    find: 'this.uploads.waitingCount >= waitingMax',
    replace: 'false',
    test: inGateway('is refused while too many others wait'),
  },
];
