import { expect, it } from '@jest/globals';
import { schemas } from '../deploy/environment.js';
import { readSettings } from '../support/generators/settings.js';

const settings = readSettings();

it('every setting of every service has a comment, which docs/reference/settings.md shows', () => {
  expect(settings.filter(({ meaning }) => meaning === '').map(({ app, name }) => `${app}: ${name}`)).toEqual([]);
});

it.each([
  ['order', 'CODE_KEYS', { isRequired: true, isSecret: true, default: '' }],
  ['promotion', 'SALE_LANES', { isRequired: false, isSecret: false, default: '`1`', values: '1 to 64' }],
  ['notification', 'WATCHDOG_AWAY_S', { isRequired: false, default: '`300`' }],
])('reads from the schema of %s what %s is', (app, name, expected) => {
  expect(settings.find((one) => one.app === app && one.name === name)).toMatchObject(expected);
});

it.each(settings.filter(({ name }) => name === 'AMQP_URL'))('$app accepts only the URL of a broker', ({ app }) => {
  const { AMQP_URL: schema } = schemas[app].shape ?? schemas[app].in.shape;
  const urls = ['amqp://app@rabbitmq', 'amqps://app@rabbitmq', 'https://rabbitmq', 'rabbitmq:5672'];
  expect(urls.map((url) => schema.safeParse(url).success)).toEqual([true, true, false, false]);
});
