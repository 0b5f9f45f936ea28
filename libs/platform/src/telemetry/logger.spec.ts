import { expect, it, jest } from '@jest/globals';
import { symbols } from 'pino';
import { isoTime } from '../time.js';
import { createLogger, hashForLog, NestLogger, setLogLevel } from './logger.js';
import { partOf, workFor } from './work.js';

it('an account has a stable hash in logs, which does not reveal it', () => {
  expect(hashForLog('alice')).toBe(hashForLog('alice'));
  expect(hashForLog('alice')).toMatch(/^[0-9a-f]{12}$/);
  expect(hashForLog('alice')).not.toBe(hashForLog('alicia'));
});

it('the level applies to existing and to new loggers', () => {
  const before = createLogger('before');
  setLogLevel('error');
  expect([before.level, createLogger('after').level]).toEqual(['error', 'error']);
  setLogLevel('info');
});

it('times have milliseconds and a Z', () => {
  expect(isoTime(0)).toBe('1970-01-01T00:00:00.000Z');
});

it('a line has the id of its request', () => {
  const { [symbols.streamSym as never]: stream } = createLogger('any') as unknown as {
    [key: symbol]: { write: (line: string) => void };
  };
  const write = jest.spyOn(stream!, 'write').mockImplementation(() => undefined);
  try {
    const logger = createLogger('test');
    partOf(workFor('request-1'), () => logger.warn({ lane: 's:0' }, 'said'));
    partOf(workFor('request-2'), () => new NestLogger('service').error('failed', 'Context'));
    logger.warn('no request');
    const lines = write.mock.calls.map(([line]) => JSON.parse(line) as Record<string, unknown>);
    expect(lines).toMatchObject([
      { name: 'test', requestId: 'request-1', lane: 's:0', msg: 'said' },
      { name: 'service', requestId: 'request-2', context: 'Context', msg: 'failed' },
      { name: 'test', msg: 'no request' },
    ]);
    expect(lines[2]).not.toHaveProperty('requestId');
  } finally {
    write.mockRestore();
  }
});

it('a line has no mail address, and stays JSON', () => {
  const { [symbols.streamSym as never]: stream } = createLogger('any') as unknown as {
    [key: symbol]: { write: (line: string) => void };
  };
  const write = jest.spyOn(stream!, 'write').mockImplementation(() => undefined);
  try {
    const fields = { to: 'r&d@müller.example', at: 'node_modules/@nestjs/core.js' };
    createLogger('test').warn(fields, '550 <Ann+2@shop.example> is unknown\nbo@shop.example too');
    expect(JSON.parse(write.mock.calls[0]![0])).toMatchObject({
      to: '[hidden]',
      at: fields.at,
      msg: '550 <[hidden]> is unknown\n[hidden] too',
    });
  } finally {
    write.mockRestore();
  }
});

it("Nest's lists of modules and routes need the level debug", () => {
  const stream = Reflect.get(createLogger('any'), symbols.streamSym) as { write: (line: string) => void };
  const write = jest.spyOn(stream, 'write').mockImplementation(() => undefined);
  try {
    setLogLevel('info');
    const logger = new NestLogger('service');
    for (const context of ['InstanceLoader', 'RoutesResolver', 'RouterExplorer', 'NestApplication'])
      logger.log('said', context);
    expect(write.mock.calls.map(([line]) => JSON.parse(line).context)).toEqual(['NestApplication']);
  } finally {
    write.mockRestore();
  }
});
