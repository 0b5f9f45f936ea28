import { describe, expect, it } from '@jest/globals';

import { comparisons } from '@floodgate/bench/comparisons/comparisons.js';
import { readArguments } from './bench-command.js';

describe('npm run bench -- --report FILE', () => {
  it('selects every comparison that any machine can run, and the file for the report', () => {
    const usual = comparisons.filter(({ name }) => name !== 'scale-out');
    expect(readArguments(['--report', 'r.json'])).toMatchObject({ comparisons: usual, reportFile: 'r.json' });
  });

  it('is refused without a file', () => {
    expect(() => readArguments(['--report='])).toThrow('--report needs a file');
  });
});

describe('npm run bench -- --only scale-out', () => {
  it('limits the processes only with --share', () => {
    expect(readArguments(['--only', 'scale-out'])).toMatchObject({ comparisons: [{ name: 'scale-out' }], share: null });
    expect(readArguments(['--only', 'scale-out', '--share', '0.25'])).toMatchObject({ share: 0.25 });
  });

  it.each(['0.05', '2', 'half'])('refuses the share %s', (share) => {
    expect(() => readArguments(['--only', 'scale-out', '--share', share])).toThrow('--share must be');
  });
});
