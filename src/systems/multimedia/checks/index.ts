import type { Checker } from '../../../simulation/checks/api.ts'
import { filmsEnd, neverStarves, reservationFits, twoBuffers } from './films.ts'
import { onTimeOrNever, playoutAdvances, realTimeFirst } from './playout.ts'

export const checkers: readonly Checker[] = [
  onTimeOrNever,
  realTimeFirst,
  playoutAdvances,
  neverStarves,
  reservationFits,
  twoBuffers,
  filmsEnd,
]
