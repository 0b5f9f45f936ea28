import { expect, it, jest } from '@jest/globals';
import { ArmJob } from './arm.job.js';

it('one run checks all due sales, a few at a time, even if the first ones fail their checklist', async () => {
  const job = new ArmJob(null as never, null as never, null as never, null as never, null as never);
  const rounds = [
    { lookedAt: 5, asked: [] },
    { lookedAt: 5, asked: ['a', 'b'] },
    { lookedAt: 1, asked: ['c'] },
  ];
  const due = jest.spyOn(job, 'armDue').mockImplementation(async () => rounds.shift() ?? { lookedAt: 0, asked: [] });
  await job.run(new AbortController().signal);
  expect(due).toHaveBeenCalledTimes(4);
});
