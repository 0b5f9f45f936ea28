import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { Injectable, type INestApplicationContext, type Type } from '@nestjs/common';
import { Cron } from '@nestjs/schedule';
import { Test } from '@nestjs/testing';
import { InfrastructureError } from '../errors.js';
import { noteChanges } from '../postgres/table-changes.js';
import { Shutdown } from '../shutdown/shutdown.js';
import { gate } from '../support/eventually.js';
import { setLogLevel } from '../telemetry/logger.js';
import type { ForEach } from './for-each.js';
import { cronOptions, Job } from './job.decorator.js';
import { JobsModule } from './jobs.module.js';
import { Jobs } from './jobs.js';

const log: string[] = [];
let work: (stopping: AbortSignal) => Promise<void>;

@Injectable()
class Worker {
  @Job({ name: 'work', everyMs: 100 })
  async run(stopping: AbortSignal): Promise<void> {
    log.push('begin');
    await work(stopping);
    log.push('end');
  }
}

@Injectable()
class Relay {
  @Job({ name: 'relay', everyMs: 60_000, stopsLast: true })
  async run(): Promise<void> {
    log.push('relay');
  }
}

let app: INestApplicationContext;
const start = async (...providers: Type[]): Promise<void> => {
  app = await (await Test.createTestingModule({ imports: [JobsModule], providers }).compile()).init();
};
const runs = (): number => log.filter((entry) => entry === 'begin').length;

beforeEach(() => {
  setLogLevel('silent');
  jest.useFakeTimers();
  log.length = 0;
  work = async () => undefined;
});
afterEach(async () => {
  await app.close();
  jest.useRealTimers();
});

describe('a job', () => {
  it('wakes at the time that was planned last', async () => {
    await start(Worker);
    for (const delayMs of [10, 40]) app.get(Jobs).wakeIn('work', delayMs);
    await jest.advanceTimersByTimeAsync(39);
    expect(runs()).toBe(0);
    await jest.advanceTimersByTimeAsync(1);
    expect(runs()).toBe(1);
  });

  it('starts at each interval, and skips a start while the previous run is under way', async () => {
    await start(Worker);
    await jest.advanceTimersByTimeAsync(300);
    expect(runs()).toBe(3);
    const { opened, open } = gate();
    work = () => opened;
    await jest.advanceTimersByTimeAsync(300);
    expect(runs()).toBe(4);
    open();
    await jest.advanceTimersByTimeAsync(100);
    expect(runs()).toBe(5);
  });

  it('waits longer after each failure, at most five seconds, and not at all after a success', async () => {
    await start(Worker);
    work = () => Promise.reject(new InfrastructureError('Postgres is away'));
    await jest.advanceTimersByTimeAsync(1_000);
    expect(runs()).toBe(4);
    await jest.advanceTimersByTimeAsync(60_000);
    const before = runs();
    await jest.advanceTimersByTimeAsync(10_100);
    expect(runs() - before).toBe(2);
    work = async () => undefined;
    await jest.advanceTimersByTimeAsync(5_100);
    log.length = 0;
    await jest.advanceTimersByTimeAsync(1_000);
    expect(runs()).toBe(10);
  });

  it('runs once more if it is woken during a run', async () => {
    await start(Worker);
    const { opened, open } = gate();
    work = () => opened;
    for (let times = 0; times < 3; times++) app.get(Jobs).wake('work');
    open();
    await app.get(Jobs).run('work');
    expect(log).toEqual(['begin', 'end', 'begin', 'end']);
  });

  it('becomes idle without changes of its tables, until the next change or until it expects work', async () => {
    let expectsWork = false;
    @Injectable()
    class Watcher {
      @Job({ name: 'watch', everyMs: 100, watches: ['refund'] })
      async run(): Promise<boolean> {
        log.push('begin');
        return expectsWork;
      }
    }
    const runsIn = async (ms: number): Promise<number> => {
      log.length = 0;
      await jest.advanceTimersByTimeAsync(ms);
      return runs();
    };
    await start(Watcher);
    expect(await runsIn(10_000)).toBe(100);
    noteChanges({ text: 'UPDATE orders SET version = 2 WHERE rid IN (SELECT rid FROM refund)' });
    expect(await runsIn(10_000)).toBe(2);
    noteChanges({ name: 'add', text: 'WITH added AS (INSERT INTO refund VALUES (1)) SELECT 1' });
    expect(await runsIn(10_000)).toBe(100);
    expectsWork = true;
    expect(await runsIn(15_000)).toBe(101);
  });

  it('without an interval runs at the time of its @Cron in UTC, but not just after the start of the service', async () => {
    @Injectable()
    class Nightly {
      constructor(private readonly jobs: Jobs) {}

      @Cron('0 3 * * *', cronOptions('nightly'))
      onTime(): void {
        this.jobs.wake('nightly');
      }

      @Job({ name: 'nightly' })
      async run(): Promise<void> {
        log.push(new Date().toISOString());
      }
    }
    jest.setSystemTime(new Date('2030-01-01T02:59:00Z'));
    await start(Nightly);
    await jest.advanceTimersByTimeAsync(49 * 3_600_000);
    expect(log).toEqual(['2030-01-02T03:00:00.000Z', '2030-01-03T03:00:00.000Z']);
  });

  it('needs a unique name', async () => {
    @Injectable()
    class Twin {
      @Job({ name: 'work', everyMs: 100 })
      async run(): Promise<void> {}
    }
    await expect(start(Worker, Twin)).rejects.toThrow('two jobs with the name work');
  });
});

describe('the shutdown', () => {
  it('aborts the run under way, waits for its end and starts no other; a job with `stopsLast` runs once more', async () => {
    await start(Worker, Relay);
    const { opened, open } = gate();
    work = async (stopping) => {
      await opened;
      log.push(`stopping: ${stopping.aborted}`);
    };
    await jest.advanceTimersByTimeAsync(100);
    const shutdown = app.get(Shutdown);
    await shutdown.run('intake');
    const drained = shutdown.run('drain').then(() => log.push('drained'));
    await jest.advanceTimersByTimeAsync(1_000);
    expect(log).toEqual(['begin']);
    open();
    await drained;
    await jest.advanceTimersByTimeAsync(1_000);
    expect(log).toEqual(['begin', 'stopping: true', 'end', 'relay', 'drained']);
  });
});

describe('the tasks of a job', () => {
  let keys: string[];
  let task: (key: string) => Promise<void>;
  const starts = (key: string): number => log.filter((entry) => entry === key).length;

  @Injectable()
  class Lister {
    @Job({ name: 'list', everyMs: 100 })
    run(_stopping: AbortSignal, forEach: ForEach): Promise<void> {
      return forEach(keys, String, (key) => {
        log.push(key);
        return task(key);
      });
    }
  }

  it('start three at a time, overtake slow ones, and never overlap for one key', async () => {
    const { opened, open } = gate();
    keys = ['a', 'b', 'c', 'fast'];
    task = async (key) => (key === 'fast' ? undefined : opened);
    await start(Lister);
    await jest.advanceTimersByTimeAsync(300);
    const first = [...log];
    await jest.advanceTimersByTimeAsync(300);
    open();
    expect(first).toEqual(['a', 'b', 'c']);
    expect(keys.map(starts)).toEqual([1, 1, 1, 4]);
  });

  it('back off separately', async () => {
    keys = ['broken', 'healthy'];
    task = (key) => (key === 'broken' ? Promise.reject(new Error('broken')) : Promise.resolve());
    await start(Lister);
    await jest.advanceTimersByTimeAsync(2_000);
    expect(keys.map(starts)).toEqual([5, 20]);
  });

  it('finish before the job stops, and do not start again', async () => {
    const { opened, open } = gate();
    keys = ['slow'];
    task = () => opened.then(() => void log.push('finished'));
    await start(Lister);
    await jest.advanceTimersByTimeAsync(200);
    const stopped = app
      .get(Jobs)
      .stop()
      .then(() => log.push('stopped'));
    await jest.advanceTimersByTimeAsync(200);
    open();
    await stopped;
    expect(log).toEqual(['slow', 'finished', 'stopped']);
  });
});
