import type { Language, Schemas } from '@floodgate/client';
import type { OperationName } from '@floodgate/contracts/api';
import type { JSX } from 'preact';
import type { AreaPlace } from './place.js';

/** The roles that work in the console. They are only shown: `may` decides what a person can do. */
export const roles = ['merchant', 'approver', 'operator', 'support', 'auditor'] as const;
export type Role = (typeof roles)[number];

/** Who is logged in, with the roles that work here. */
export type Me = Omit<Schemas['Me'], 'roles'> & { roles: Role[] };

export interface PageProps {
  me: Me;
  place: AreaPlace;
}

/** A part of the console. Its code loads when somebody opens it. */
export interface Area {
  /** The first part of the address: `orders` for `#/orders/ID`. Its icon has the same name. */
  path: string;
  /** The page is for people who may call this operation. */
  needs: OperationName;
  title: Record<Language, string>;
  /**
   * People who may call this operation begin their work here instead of at the start page. The first such area counts.
   * Not for merchants.
   */
  startWith?: OperationName;
  load: () => Promise<{ default: (props: PageProps) => JSX.Element }>;
}
