import { Injectable, type OnApplicationBootstrap, type OnModuleInit } from '@nestjs/common';
import { DiscoveryService, MetadataScanner } from '@nestjs/core';
import { SchedulerRegistry } from '@nestjs/schedule';
import { Shutdown } from '../shutdown/shutdown.js';
import { createLogger } from '../telemetry/logger.js';
import { jobKey, type JobMethod, type JobOptions } from './job.decorator.js';
import { JobTasks } from './job-tasks.js';
import { RepeatedJob } from './repeated-job.js';

/**
 * Runs every method that is marked with `@Job`.
 *
 * A run that throws is logged. While a job keeps failing, the time between its runs grows; after a success it is `everyMs` again. When the
 * service stops, no new run begins, and the connections to the database and the broker stay open until the runs under way have ended.
 */
@Injectable()
export class Jobs implements OnModuleInit, OnApplicationBootstrap {
  private readonly log = createLogger('jobs');
  private readonly jobs = new Map<string, RepeatedJob>();
  private readonly tasks = new Map<RepeatedJob, JobTasks>();

  constructor(
    private readonly discovery: DiscoveryService,
    private readonly methods: MetadataScanner,
    private readonly timers: SchedulerRegistry,
    shutdown: Shutdown,
  ) {
    shutdown.onIntake('jobs', () => {
      for (const job of this.jobs.values()) if (!job.options.stopsLast) job.startStopping();
    });
    shutdown.onDrain('jobs', () => this.stop());
  }

  onModuleInit(): void {
    const providers = [...this.discovery.getProviders(), ...this.discovery.getControllers()];
    for (const instance of new Set(providers.map((provider): unknown => provider.instance))) {
      for (const job of this.declaredBy(instance)) {
        const { name } = job.options;
        if (this.jobs.has(name)) throw new Error(`there are two jobs with the name ${name}`);
        this.jobs.set(name, job);
      }
    }
  }

  onApplicationBootstrap(): void {
    for (const [name, job] of this.jobs) {
      const { everyMs, atStart } = job.options;
      if (everyMs !== undefined)
        this.timers.addInterval(
          name,
          setInterval(() => job.beat(everyMs), everyMs),
        );
      if (atStart) job.wake();
    }
  }

  /** Runs a job now, or waits for its run under way, and then for its tasks. Never rejects. */
  run(name: string): Promise<void> {
    const job = this.find(name);
    return job.run().then(() => this.tasks.get(job)!.settled());
  }

  /** Runs a job at once instead of at its next interval. If a run is under way, another run follows it. */
  wake(name: string): void {
    this.find(name).wake();
  }

  /** Wakes a job after this time, for work whose time is known. It replaces the wake-up that an earlier call has planned. */
  wakeIn(name: string, delayMs: number): void {
    this.find(name).wakeIn(delayMs);
  }

  /** Stops the named jobs, or all of them. Resolves when their runs under way have ended. */
  async stop(...names: string[]): Promise<void> {
    const jobs = names.length > 0 ? names.map((name) => this.find(name)) : [...this.jobs.values()];
    const running = jobs.filter((job) => job.isRunning).map((job) => job.options.name);
    if (running.length > 0) this.log.info(`stopping waits for the jobs ${running.join(', ')}`);
    await Promise.all(jobs.filter((job) => !job.options.stopsLast).map((job) => job.stop()));
    await Promise.all(jobs.map((job) => this.tasks.get(job)!.settled()));
    await Promise.all(jobs.filter((job) => job.options.stopsLast).map((job) => job.stop()));
  }

  private find(name: string): RepeatedJob {
    const job = this.jobs.get(name);
    if (!job) throw new Error(`there is no job with the name ${name}`);
    return job;
  }

  private declaredBy(instance: unknown): RepeatedJob[] {
    if (typeof instance !== 'object' || instance === null) return [];
    const methods = instance as Record<string, JobMethod>;
    return this.methods.getAllMethodNames(Object.getPrototypeOf(instance) as object | null).flatMap((method) => {
      const options = Reflect.getMetadata(jobKey, methods[method]!) as JobOptions | undefined;
      if (!options) return [];
      const tasks = new JobTasks(options);
      const job = new RepeatedJob(options, (stopping) => methods[method]!(stopping, tasks.forEachUntil(stopping)));
      this.tasks.set(job, tasks);
      return job;
    });
  }
}
