import { expect, it } from '@jest/globals';

import { files } from '../architecture/source.js';

const textOf = (pattern: string): string =>
  files(pattern)
    .map(({ text }) => text)
    .join('\n');
const manifests = textOf('{deploy,k8s}/**/{*.yaml,Dockerfile}');
const pins = [...manifests.matchAll(/(?:image: |imageName: |ARG NODE=)(?:\S+\/)?([a-z]+):v?(\d[\d.]+)/g)];
const versionsOf = (name: string): string[] => [
  ...new Set(pins.filter((pin) => pin[1]!.startsWith(name)).map((pin) => pin[2]!)),
];

it.each([...new Set(pins.map((pin) => pin[1]!))])('all installations pin the same version of %s', (name) => {
  expect(versionsOf(name)).toHaveLength(1);
});

it("one server's upgrade path ends at the pinned RabbitMQ", () => {
  const path = textOf('deploy/server/config/rabbitmq-versions').trim().split('\n');
  expect(versionsOf('rabbitmq')).toEqual([path.at(-1)]);
});
