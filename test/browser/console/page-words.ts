import type { Page } from 'playwright-core';
import type { Scene } from './scene.js';
import { englishSentences, technicalWords } from './wording.js';

/** People with only these roles read technical words, and the platform's own English where the page marks it. */
const engineers = ['operator', 'auditor'];
/** "Details", what people copy into programs, and notices, which keep the language in which they were made. */
const unread = '.technical samp, pre, code, kbd, textarea, script, noscript, .notices';
/** The fields in which the platform writes English. All other texts of responses are users' data. */
const platformFields = new Set(['detail', 'message', 'warning', 'warnings', 'armError', 'lastError', 'meaning']);

/**
 * Technical words, and English on the Chinese page. It reads the page in its language, and then in the other one.
 * @param responses what the gateway has sent
 */
export async function wordingErrors(page: Page, { roles }: Scene, responses: readonly unknown[]): Promise<string[]> {
  const isEngineer = roles !== null && roles.length > 0 && roles.every((role) => engineers.includes(role));
  const skipped = isEngineer ? `${unread}, .quoted, body [lang=en]` : unread;
  const data = [...new Set(responses.flatMap(usersTexts))].sort((a, b) => b.length - a.length);
  const pages = await page.evaluate(readTexts, skipped);
  const errors = pages.flatMap(({ language, texts }) =>
    texts.flatMap((text) => [
      ...(isEngineer ? [] : technicalWords(text)),
      ...(language === 'zh-CN' ? englishSentences(data.reduce((rest, one) => rest.replaceAll(one, '…'), text)) : []),
    ]),
  );
  return [...new Set(errors)];
}

function usersTexts(value: unknown): string[] {
  if (typeof value === 'string') return value.includes(' ') ? [value] : [];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, inner]) => (platformFields.has(name) ? [] : usersTexts(inner)));
}

/** Runs in the browser. */
async function readTexts(skipped: string): Promise<{ language: string; texts: string[] }[]> {
  const { document } = globalThis as any;
  const read = () => {
    const elements = [...document.body.querySelectorAll('*')].filter((element) => !element.closest(skipped));
    const texts = elements.flatMap((element) => [
      [...element.childNodes].map((node) => (node.nodeName === '#text' ? node.data : ' ')).join(''),
      ...['aria-label', 'placeholder'].map((name) => element.getAttribute(name) ?? ''),
    ]);
    return { language: document.documentElement.lang, texts: [...new Set<string>(texts)] };
  };
  const first = read();
  const other = [...document.querySelectorAll('button')].find(({ textContent }) =>
    /^(?:English|简体中文)$/.test(textContent),
  );
  if (!other) return [first];
  other.click();
  while (document.documentElement.lang === first.language) await new Promise((done) => setTimeout(done, 5));
  return [first, read()];
}

/** The prices that are on two lines. */
export const brokenPrices = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const { document, NodeFilter } = globalThis as any;
    const broken: string[] = [];
    const nodes = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = nodes.nextNode(); node; node = nodes.nextNode())
      for (const { 0: price, index } of node.data.matchAll(/(?:[A-Z]{0,2}[€£$¥]|\b[A-Z]{3}\u00a0)\d(?:[\d.,]*\d)?/g)) {
        const range = document.createRange();
        range.setStart(node, index);
        range.setEnd(node, index + price.length);
        const boxes = [...range.getClientRects()];
        if (boxes.some(({ top }) => top > boxes[0].top + boxes[0].height / 2)) broken.push(`${price} is on two lines`);
      }
    return broken;
  });
