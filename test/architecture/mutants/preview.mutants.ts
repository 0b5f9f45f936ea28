import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const inPreview = (name: string) => ({
  file: 'apps/gateway/src/pages/link-preview.ts',
  test: { path: 'apps/gateway/src/pages/link-preview.spec.ts', name },
});

/** Mutants of the previews of shared links. */
export const previewMutants: readonly Mutant[] = [
  {
    name: 'preview-despite-audience',
    guard: 'the link of a sale with an audience reveals nothing',
    find: '!audience && ',
    replace: '(!audience || true) && ',
    ...inPreview('reveals nothing of a sale with an audience'),
  },
  {
    name: 'preview-of-rehearsal',
    guard: 'the link of a rehearsal reveals nothing of its sale',
    find: '!isRehearsal(saleId)',
    replace: '(!isRehearsal(saleId) || true)',
    ...inPreview('reveals nothing of a sale with an audience'),
  },
  {
    name: 'preview-not-escaped',
    guard: "a merchant's text stays text in the HTML of a sale",
    find: 'entities[character]!',
    replace: 'entities[character] ? character : ""',
    ...inPreview('text as text'),
  },
];
