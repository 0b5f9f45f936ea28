import { describe, expect, it } from '@jest/globals';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { repositoryRoot } from '@floodgate/local-platform/config.js';
import { chooseDrills } from './concerned-drills.js';
import { drillOf, readDrills } from './drill-list.js';

const drill = (name: string, seconds: number, concerns: string, more = '') =>
  drillOf(`test/${name}.drill-spec.ts`, `/**\n * @seconds ${seconds}\n * @concerns ${concerns}\n * ${more}\n */`);

const drills = [
  drill('kills', 100, 'apps/order apps/seckill', '@main'),
  drill('refunds', 60, 'apps/order/payment'),
  drill('alerts', 50, 'deploy/prometheus'),
  drill('raffle', 40, 'apps/order/raffle', '@alone'),
];

function choose(changes: string[][], secondsMax = Infinity): string[][] {
  const { chosen, leftOut } = chooseDrills(drills, changes, secondsMax);
  return [chosen, leftOut].map((list) => list.map(({ name }) => name));
}

describe('the drills of a change', () => {
  it('are those whose own file or whose folders have changed', () => {
    expect(choose([['apps/order/payment/refund.ts', 'README.md']])).toEqual([['kills', 'refunds'], []]);
    expect(choose([['test/alerts.drill-spec.ts']])).toEqual([['alerts'], []]);
    expect(choose([['apps/order-export/main.ts']])).toEqual([[], []]);
  });

  it('run two at a time, and those of older changes are left out first', () => {
    const changes = [['deploy/prometheus/rules.yaml'], ['apps/order/payment/refund.ts']];
    expect(choose(changes, 110)).toEqual([['alerts', 'kills', 'refunds'], []]);
    expect(choose(changes, 100)).toEqual([['alerts', 'kills'], ['refunds']]);
    expect(choose(changes, 55)).toEqual([['alerts'], ['kills', 'refunds']]);
  });

  it('need the whole machine if they run alone', () => {
    expect(choose([['apps/order/raffle/draw.ts']], 139)).toEqual([['kills'], ['raffle']]);
  });

  it('are all named if no time is left', () => {
    expect(choose([['apps/seckill/main.ts']], -200)).toEqual([[], ['kills']]);
  });
});

describe('the docblock of a drill', () => {
  it('is required', () => {
    expect(() => drillOf('a.drill-spec.ts', '// @seconds 1 @concerns apps')).toThrow('must begin with a docblock');
  });

  it('names only folders and files that exist', () => {
    const places = readDrills(repositoryRoot()).flatMap(({ concerns }) => concerns);
    expect(places).not.toEqual([]);
    expect(places.filter((place) => place.endsWith('/') || !existsSync(path.join(repositoryRoot(), place)))).toEqual(
      [],
    );
  });
});
