import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { exists, files, isTest, type SourceFile } from '../source.js';
import { anchors, pages, prose, sources } from './markdown.js';

const anchorsByPage = new Map(pages.map((page) => [page.path, anchors(page.text)]));
/** Paths that commands make, such as deploy/secrets. */
const ignoredByGit = files('.gitignore')[0]!.text.split('\n');

describe('links and paths in pages', () => {
  it.each(pages.map((page): [string, SourceFile] => [page.path, page]))('lead somewhere in %s', (_, page) => {
    expect(deadLinks(page)).toEqual([]);
  });
});

describe('pages that code, alerts and manifests name', () => {
  it('exist', () => expect(sources.flatMap(deadMentions)).toEqual([]));
});

/** Targets of links and images, and code that looks like a path from the root of the repository. */
function deadLinks({ path: page, text }: SourceFile): string[] {
  const links = [...prose(text).matchAll(/(?:\]\(|\b(?:src|srcset|href)=")(?![a-z]+:)([^)"\s]+)/g)]
    .map((match) => decodeURI(match[1]!))
    .map((link) => (link.startsWith('#') ? page + link : path.posix.join(path.posix.dirname(page), link)));
  const paths = [...text.matchAll(/`((?:apps|libs|tools|test|docs|scenarios|deploy|k8s)\/[^`\s]*)`/g)].map((match) =>
    match[1]!.replace(/[…:].*$/, ''),
  );
  return [...links, ...paths.filter((name) => !ignoredByGit.includes(name.split('/', 2).join('/')))].filter(
    (target) => !leadsSomewhere(target),
  );
}

function deadMentions(file: SourceFile): string[] {
  return [...file.text.matchAll(/(?<![\w-]|\.\w+\/)docs\/(?:[\w/-]+\.md(?:#[\w-]+)?|adr\/\d{4})/g)]
    .map(([name]) => name)
    .filter((name) => !(isTest(file) && name === 'docs/page.md')) // The name of example pages in tests.
    .filter((name) => !leadsSomewhere(name.includes('.md') ? name : `${name}-*.md`))
    .map((name) => `${file.path}: ${name}`);
}

/** Anchors in other files than pages, such as line numbers, are not checked. */
function leadsSomewhere(target: string): boolean {
  const [file = '', anchor] = target.split('#');
  if (anchor === undefined || !file.endsWith('.md')) return exists(file);
  return anchorsByPage.get(file)?.has(anchor) ?? false;
}
