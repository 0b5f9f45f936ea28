import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { Column, Entity, PrimaryColumn, type Repository } from 'typeorm';
import { InfrastructureError } from '../errors.js';
import { createDatabase, type TestDatabase } from '../support/test-database.js';
import { Database } from './database.js';
import { lastChangeMs } from './table-changes.js';

@Entity('shelf')
class Shelf {
  @PrimaryColumn('text') id: string;
  @Column('bigint') unitsLeft: number;
}

describe('a repository', () => {
  let server: TestDatabase;
  let database: Database;
  let shelves: Repository<Shelf>;
  const options = { schema: 'public', applicationName: 'test', entities: [Shelf] };

  beforeAll(async () => {
    server = await createDatabase();
    database = new Database({ url: server.url, ...options });
    await database.query(
      'CREATE TABLE shelf (id text PRIMARY KEY, units_left bigint NOT NULL CHECK (units_left >= 0))',
    );
    shelves = database.dataSource.getRepository(Shelf);
  });
  beforeEach(() => database.query("TRUNCATE shelf; INSERT INTO shelf VALUES ('a', 1), ('b', 2)"));
  afterAll(async () => {
    await database.close();
    await server.drop();
  });

  const units = async () => (await shelves.find({ order: { id: 'ASC' } })).map((shelf) => shelf.unitsLeft);

  it('commits and rolls back together with plain SQL', async () => {
    const write = (end: () => void) =>
      database.transaction(async (tx) => {
        await tx.with(shelves).save({ id: 'c', unitsLeft: 3 });
        await tx.query('UPDATE shelf SET units_left = units_left * 10');
        end();
      });

    await expect(write(() => JSON.parse('{'))).rejects.toThrow('JSON');
    expect(await units()).toEqual([1, 2]);
    await write(() => undefined);
    expect(await units()).toEqual([10, 20, 30]);
  });

  it('saves all entities or none outside a transaction, and gives the connection back', async () => {
    const save = (ofB: number) =>
      shelves.save([
        { id: 'c', unitsLeft: 3 },
        { id: 'b', unitsLeft: ofB },
      ]);

    await expect(save(-1)).rejects.toMatchObject({ code: '23514' });
    expect(await units()).toEqual([1, 2]);
    await save(5);
    expect(await units()).toEqual([1, 5, 3]);
    expect(database.pool.idleCount).toBe(database.pool.totalCount);
  });

  it('has its transaction repeated after a serialization failure', async () => {
    let attempts = 0;
    await database.transaction(
      async (tx) => {
        const { unitsLeft } = await tx.with(shelves).findOneByOrFail({ id: 'a' });
        if (++attempts === 1) await shelves.increment({ id: 'a' }, 'unitsLeft', 10);
        await tx.with(shelves).update('a', { unitsLeft: unitsLeft + 1 });
      },
      { isolation: 'serializable' },
    );
    expect(await units()).toEqual([12, 2]);
  });

  it('counts the rows that it changes, and tells jobs of the change', async () => {
    const beforeMs = performance.now();
    expect(await shelves.delete({ id: 'a' })).toMatchObject({ affected: 1 });
    expect(lastChangeMs(['shelf'])).toBeGreaterThan(beforeMs);
  });

  it('throws InfrastructureError if the server cannot be used', async () => {
    const closed = new Database({ url: server.url, ...options });
    await closed.open();
    await closed.close();
    const { manager } = closed.dataSource;

    await expect(manager.find(Shelf)).rejects.toThrow(InfrastructureError);
    await expect(manager.transaction(() => Promise.resolve())).rejects.toThrow(InfrastructureError);
  });
});
