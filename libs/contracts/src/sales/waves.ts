import { z } from 'zod';

/** Units of an item that a sale releases `afterMs` after its opening. So waves move together with the opening. */
const waveSchema = z.object({ afterMs: z.int().min(0), units: z.int().min(1) });
export type Wave = z.infer<typeof waveSchema>;

/** The fields of an item that is released in waves. */
export const waveFields = {
  /** In the order of their times. `quota` contains the units of all waves. */
  waves: z.array(waveSchema).min(1).optional(),
  /** When the waves after the opening were added, by Postgres's clock. */
  wavesAddedAtMs: z.array(z.number()).optional(),
};

/** What a change of stock says about an item besides its quota. */
export const releaseFields = {
  wavesAddedAtMs: waveFields.wavesAddedAtMs,
  /** The part of the quota that was left of earlier sessions of the activity. */
  received: z.int().min(0).optional(),
  /** The unsold units that later sessions have got. The quota no longer contains them. */
  passedOn: z.int().min(0).optional(),
  /** Present while the item is off sale. */
  pulled: z.boolean().optional(),
};

/** The waves that come after the opening, with their numbers from 1. */
export const laterWaves = (waves: readonly Wave[] = []): (Wave & { number: number })[] =>
  waves.map((wave, index) => ({ ...wave, number: index + 1 })).filter(({ afterMs }) => afterMs > 0);

/** The units of an item that are on sale from the opening. */
export const unitsAtOpening = ({ quota, waves }: { quota: number; waves?: readonly Wave[] | undefined }): number =>
  quota - unitsOfWaves(laterWaves(waves));

export const unitsOfWaves = (waves: readonly Pick<Wave, 'units'>[]): number =>
  waves.reduce((sum, { units }) => sum + units, 0);
