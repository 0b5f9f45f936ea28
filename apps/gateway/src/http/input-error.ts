export type { FieldError as Fault } from '@floodgate/contracts';
