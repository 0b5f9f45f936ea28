import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

/** Mutants of the checks that only the right platform, in a suitable version, uses stored data. */
export const instanceMutants: readonly Mutant[] = [
  {
    name: 'instance-accepts-other-secrets',
    guard: 'a platform with other secrets cannot use the data of an instance',
    file: 'libs/platform/src/instance/instance.ts',
    find: 'return other.length === 0',
    replace: 'return other.length >= 0',
    test: {
      path: 'libs/platform/src/instance/instance.spec.ts',
      name: 'refuses other secrets, and names them without their values',
    },
  },
  {
    name: 'instance-accepts-later-format',
    guard: 'a release changes no data in a format that it does not know',
    file: 'libs/platform/src/instance/instance.ts',
    find: 'if (record.format > dataFormat)',
    replace: 'if (record.format < 0)',
    test: {
      path: 'libs/platform/src/instance/instance.spec.ts',
      name: 'refuses a program that does not know the format of the data',
    },
  },
  {
    name: 'copy-uses-original-ports',
    guard: 'a copied data folder does not use the servers of the original',
    file: 'tools/local-platform/src/process/folder-identity.ts',
    find: '&& existsSync(recorded.path)',
    replace: '&& !existsSync(recorded.path)',
    test: {
      path: 'tools/local-platform/src/process/kept-ports.int-spec.ts',
      name: 'are others in a copy of the folder',
    },
  },
];
