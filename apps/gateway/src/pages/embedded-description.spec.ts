import { expect, it } from '@jest/globals';
import { withDescription } from './embedded-description.js';

const html = '<title>Sales</title><script>start()</script>';

it("keeps a merchant's text inside the description", () => {
  const description = { title: '</script><!-- <script> $& 灯' };
  const [, json, rest] = /id="\/S1\/description">([^<]*)(.*)/s.exec(withDescription(html, 'S1', description))!;
  expect([JSON.parse(json!), rest]).toEqual([description, '</script>\n<script>start()</script>']);
});

it('leaves a large description out', () => {
  expect(withDescription(html, 'S1', { title: 'a'.repeat(32_000) })).toBe(html);
});
