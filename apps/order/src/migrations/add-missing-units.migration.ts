import type { Migration } from '@floodgate/platform';

/** An order that cannot be fulfilled completely writes off only the units that are missing. */
export const addMissingUnits: Migration = {
  name: 'AddMissingUnits1766600018002',
  sql: `
      -- Set with REFUNDING for out-of-inventory: the units that do not exist. Null in older orders, which wrote off all units.
      ALTER TABLE orders ADD COLUMN missing jsonb;
      -- The part of burned that Redis knows as a smaller allotment, not as a reservation that still holds units.
      ALTER TABLE lane_item ADD COLUMN written_off int NOT NULL DEFAULT 0`,
};
