import { z } from 'zod';

/** Opaque ids: at most 64 URL-safe characters. */
export const idSchema = z.string().regex(/^[A-Za-z0-9._~-]{1,64}$/);
export const timeMs = z.int().min(0);

/** The highest total that a buyer accepts, with all charges, in minor units. Absent: any total. */
export const maxTotal = z.int().min(0).optional();

/** The number under which a shop's server has placed an order. It is unique per merchant. */
export const shopOrderNumber = z.string().min(1).max(64);

/** The domain of the email address in a buyer's token, if the account ID has none itself. */
export const mailDomain = z.string().max(255).optional();

/** A keyed hash of the network that an entry comes from. */
export const network = z.string().max(64).optional();

export const itemQuantitySchema = z.object({ itemId: idSchema, quantity: z.int().min(1).max(100) });
/** The items of one order. */
export const items = z.array(itemQuantitySchema).min(1).max(20);
