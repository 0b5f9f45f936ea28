import { Injectable } from '@nestjs/common';
import { Warehouse } from './warehouse.js';

/**
 * Used without an outside warehouse: the units that an operator has counted are all that there are, and no more can be
 * requested.
 */
@Injectable()
export class PostgresWarehouse extends Warehouse {
  readonly delivers = false;

  async balance(): Promise<void> {}

  async undecided(): Promise<string[]> {
    return [];
  }
}
