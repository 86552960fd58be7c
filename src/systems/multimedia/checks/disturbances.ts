import type { KnownLimit } from '../../../simulation/checks/api.ts'

export const timingFault = (stall: string | null): KnownLimit | null =>
  stall === null
    ? null
    : { limit: 'timing-fault', says: `${stall}. Deadlines assume the rated speeds.` }
