/** What the rows of the stage's machines have in common. */
import type { Chip } from '../../../analysis/api.ts'

/** The rows are durable so that they can say that their machine has crashed. */
export const ON_STAGE = { stageOnly: true, durable: true }
export const CRASHED: Chip = { text: 'crashed', tone: 'loss' }
export const SCREEN_CHARACTERS = 12

export function shortened(text: string, most: number): string {
  if (text.length <= most) return text
  const letters = [...text]
  return letters.length > most ? `${letters.slice(0, most - 1).join('')}…` : text
}
