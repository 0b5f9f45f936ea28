import { describe, expect, it } from '@jest/globals';
import { z } from 'zod';
import { commonConfig, loadConfig } from './load-config.js';
import { messagingOptions } from './service-options.js';

const schema = z.object({ ...commonConfig, AMQP_URL: z.string() });
const urls = 'promotion=http://promotion:9464, seckill=http://seckill:9464/,order=http://order:9464';
const optionsOf = (env: Record<string, string>) =>
  messagingOptions(loadConfig(schema, { INTERNAL_PORT: '0', AMQP_URL: 'amqp://app:of-the-broker@rabbitmq', ...env }));

describe('the way by HTTP', () => {
  it('does not exist without addresses', () => {
    expect(optionsOf({}).fallback).toBeUndefined();
  });

  it("needs no secret besides the broker's password", () => {
    expect(optionsOf({ FALLBACK_URLS: urls }).fallback).toEqual({
      urls: { promotion: 'http://promotion:9464', seckill: 'http://seckill:9464', order: 'http://order:9464' },
      secrets: ['of-the-broker'],
    });
  });

  it('uses only its own secrets if it has some', () => {
    const secrets = ['the-new-one-is-first', 'the-old-one-is-second'];
    expect(optionsOf({ FALLBACK_URLS: urls, FALLBACK_SECRET: secrets.join() }).fallback?.secrets).toEqual(secrets);
  });

  it.each([
    [{ FALLBACK_URLS: 'http://order:9464' }, 'must have entries such as order=http://order:9464'],
    [{ FALLBACK_URLS: `${urls},fulfilment=fulfilment:9464` }, 'must have entries such as'],
    [{ FALLBACK_URLS: `${urls},fulfilment=http://fulfilment/metrics` }, 'must have entries such as'],
    [{ FALLBACK_URLS: `${urls},orders=http://order` }, 'orders is not one of promotion, order'],
    [{ FALLBACK_URLS: `${urls},order=http://other` }, 'names order twice'],
    [{ FALLBACK_URLS: 'order=http://order' }, 'has no address of promotion, seckill'],
    [{ FALLBACK_URLS: urls, AMQP_URL: 'amqp://rabbitmq' }, 'needs FALLBACK_SECRET, because AMQP_URL has no password'],
  ])('refuses %j', (env, error) => {
    expect(() => optionsOf(env)).toThrow(error);
  });
});
