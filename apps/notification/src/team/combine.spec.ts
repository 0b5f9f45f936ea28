import { describe, expect, it } from '@jest/globals';
import type { TeamMessage } from '../channels/team-channel.js';
import { plainText } from '../robots/responses.js';
import { combine } from './combine.js';

const message = (title: string, lines: string[] = [], link: string | null = null): TeamMessage => ({
  title,
  lines,
  link,
});
const bytes = (one: TeamMessage): number => Buffer.byteLength(plainText(one));

describe('combining the waiting messages of a channel', () => {
  it('returns a single message unchanged', () => {
    const one = message('Redis is away', ['since 10:00'], 'https://x.example/');
    expect(combine([one], 2_000)).toEqual(one);
  });

  it('puts everything into one message, if it fits', () => {
    expect(combine([message('A', ['a'], 'https://x.example/'), message('B')], 2_000)).toEqual(
      message('2 messages: A; B', ['- A', '  a', '  https://x.example/', '- B']),
    );
  });

  it('names each kind of message once in the title', () => {
    const titles = ['FIRING page: ServiceDown', 'resolved: EdgeDown', 'FIRING page: ServiceDown'];
    const messages = titles.map((title) => message(title));
    expect(combine(messages, 2_000).title).toBe('3 messages: FIRING page: ServiceDown; resolved: EdgeDown');
  });

  it('ends with the number of messages that do not fit', () => {
    const combined = combine(
      Array.from({ length: 12 }, (_, index) => message(`Alert ${index}`, ['x'.repeat(50)])),
      400,
    );
    expect(combined.lines.filter((line) => line.startsWith('- Alert'))).toEqual([
      '- Alert 0',
      '- Alert 1',
      '- Alert 2',
      '- Alert 3',
    ]);
    expect([combined.title, combined.lines.at(-1)]).toEqual([
      expect.stringMatching(/^12 messages: Alert 0; .*…$/),
      'and 8 more',
    ]);
  });

  it.each([
    ['a long title', [message('t'.repeat(900))]],
    ['a long line', [message('T', ['y'.repeat(900), 'z'])]],
    ['characters of four bytes', [message('𝄞'.repeat(99), ['火'.repeat(400)])]],
    ['a first one that is too long', [message('T', ['y'.repeat(900)]), message('B')]],
    ['a long link', [message('T', [], `https://x.example/${'l'.repeat(900)}`)]],
    ['many', Array.from({ length: 300 }, () => message('T', ['u']))],
  ])('with %s makes a text that is not too long for the robot, and does not split characters', (_, messages) => {
    for (const bytesMax of [200, 400, 801]) {
      const combined = combine(messages, bytesMax);
      expect(bytes(combined)).toBeLessThanOrEqual(bytesMax);
      expect(plainText(combined).isWellFormed()).toBe(true);
    }
  });
});
