import { PersonController } from './person.controller.js';

/** Export and erasure of a person's data. */
export const personParts = { controllers: [PersonController], providers: [] };
