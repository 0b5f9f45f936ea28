import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { CallCipher, callValidMs, type Call } from './fallback-call.js';

const call: Call = { kind: 'request', name: 'list-lanes', json: '{"accountId":"ada"}', origin: {} };
const cipher = new CallCipher(['old'], 'shop');

afterEach(() => void jest.useRealTimers());

describe('a call by HTTP', () => {
  it('shows nothing of its content, and is read with either secret during a change', () => {
    const sealed = cipher.sealCall(call);
    expect(sealed.includes('accountId')).toBe(false);
    expect(new CallCipher(['new', 'old'], 'shop').openCall(sealed)).toMatchObject(call);
  });

  it.each<[string, () => Buffer]>([
    ['another secret', () => new CallCipher(['other'], 'shop').sealCall(call)],
    ['another namespace', () => new CallCipher(['old'], 'staging').sealCall(call)],
    ['a missing byte', () => cipher.sealCall(call).subarray(1)],
    ['no encryption', () => Buffer.from(JSON.stringify({ ...call, sentAtMs: Date.now() }))],
    ['no content', () => Buffer.alloc(0)],
  ])('is refused with %s', (_, sealed) => {
    expect(cipher.openCall(sealed())).toBeNull();
  });

  it('is refused after a minute', () => {
    const sealed = cipher.sealCall(call);
    jest.useFakeTimers({ now: Date.now() + callValidMs + 1 });
    expect(cipher.openCall(sealed)).toBeNull();
  });

  it('does not take the reply to another call', () => {
    const first = cipher.sealCall(call);
    const second = cipher.sealCall(call);
    const reply = cipher.sealReply({ value: 'done' }, first);
    expect([cipher.openReply(reply, first), cipher.openReply(reply, second)]).toEqual([{ value: 'done' }, null]);
  });
});
