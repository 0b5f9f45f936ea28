/**
 * @seconds 15
 * @concerns test/architecture/model test/support/generators/model-page.ts docs/reference/model.md
 */
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { files, root } from '../source.js';
import { modelPage, type ModelResult } from '../../support/generators/model-page.js';
import { explore, type Exploration } from './explore.js';
import {
  paymentGuards,
  paymentWorlds,
  reservationGuards,
  reservationWorlds,
  timesGuards,
  timesWorld,
} from './guards.js';
import { paymentModel, type PaymentGuard } from './payment-model.js';
import { reservationModel } from './reservation-model.js';
import type { Guard } from './reservation-state.js';
import { timesModel, type TimesGuard } from './times-model.js';

/** `npm run model` uses the large bounds. */
const size = process.env['MODEL_BOUNDS'] === 'large' ? 'large' : 'small';
const result: ModelResult = { worlds: [], guards: [] };

const worldNames = Object.keys(reservationWorlds) as (keyof typeof reservationWorlds)[];
const paymentNames = Object.keys(paymentWorlds) as (keyof typeof paymentWorlds)[];

function report(line: string): void {
  if (size === 'large') process.stdout.write(`${line}\n`);
}

function addWorld(of: string, what: string, explored: Exploration): void {
  report(`${of}: ${explored.states} states, ${explored.settled} settled`);
  result.worlds.push({ of, what, states: explored.states });
}

describe('the protocol keeps every promise', () => {
  it.each(worldNames)(
    'of reservations: %s',
    (name) => {
      const explored = explore(reservationModel(reservationWorlds[name][size]), 12_000_000);
      expect(explored.broken).toBeNull();
      expect(explored.settled).toBeGreaterThan(0);
      addWorld(name, reservationWorlds[name].what, explored);
    },
    3_600_000,
  );

  it.each(paymentNames)('of payments, including late ones: %s', (name) => {
    const explored = explore(paymentModel(paymentWorlds[name][size]));
    expect(explored.broken).toBeNull();
    expect(explored.settled).toBeGreaterThan(0);
    addWorld(`payment, ${name}`, paymentWorlds[name].what, explored);
  });

  it('of changed closing times', () => {
    const explored = explore(timesModel(timesWorld[size]));
    expect(explored.broken).toBeNull();
    expect(explored.settled).toBeGreaterThan(0);
    addWorld('changed times', timesWorld.what, explored);
  });
});

describe('a promise breaks without this guard:', () => {
  it.each(Object.entries(reservationGuards))('%s', (guard, { world, breaks }) => {
    const { broken } = explore(reservationModel(reservationWorlds[world].small, guard as Guard));
    expect(broken?.promise).toBe(breaks);
    result.guards.push({ guard, world, breaks, trace: broken!.trace });
    report(`without "${guard}": ${breaks}: ${broken!.trace.join(' → ')}`);
  });

  it.each(Object.entries(paymentGuards))('%s (payments)', (guard, { world, breaks }) => {
    const { broken } = explore(paymentModel(paymentWorlds[world].small, guard as PaymentGuard));
    expect(broken?.promise).toBe(breaks);
    result.guards.push({ guard, world: `payment, ${world}`, breaks, trace: broken!.trace });
    report(`without "${guard}": ${breaks}: ${broken!.trace.join(' → ')}`);
  });

  it.each(Object.entries(timesGuards))('%s (changed times)', (guard, breaks) => {
    const { broken } = explore(timesModel(timesWorld.small, guard as TimesGuard));
    expect(broken?.promise).toBe(breaks);
    result.guards.push({ guard, world: 'changed times', breaks, trace: broken!.trace });
    report(`without "${guard}": ${breaks}: ${broken!.trace.join(' → ')}`);
  });
});

describe('docs/reference/model.md', () => {
  it('is current (npm run docs)', () => {
    expect(result.worlds.length + result.guards.length).toBe(
      worldNames.length +
        paymentNames.length +
        1 +
        Object.keys(reservationGuards).length +
        Object.keys(paymentGuards).length +
        Object.keys(timesGuards).length,
    );
    if (size === 'large') return;
    const page = modelPage(result);
    if (process.env['WRITE_PAGES'] === 'true') writeFileSync(path.join(root, 'docs/reference/model.md'), page);
    expect(files('docs/reference/model.md').map(({ text }) => text)).toEqual([page]);
  });
});
