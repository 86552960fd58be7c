/**
 * Finds the page that a link of a release up to 1.3.0 was made on. Those links hold a run and an instant, which the page
 * may have left since. The table is frozen, because later links name their page. Only such a link loads this module.
 */
import type { LessonPage } from '../../scenario/document/story/pages.ts'
import { formatPreset } from '../links/preset.ts'
import { toRaw } from '../links/raw.ts'
import type { LinkState } from '../links/state.ts'
import TABLE from './released-pages.json'

/** By run, and then by instant and step: the page's step, its question if it has one, and `answer` for the answer. */
export type PageTable = Record<string, Record<string, string>>

/** The keys of a link in the table. */
export function pageKeysOf(link: LinkState): { run: string; instant: string } {
  const { scenario, switches, seed, do: faults, t = '0.0', step, answer } = toRaw(link)
  return {
    run: formatPreset({ scenario, switches, do: faults, ...(seed !== undefined && { seed }) }),
    instant: [t, step, answer].filter(Boolean).join(' '),
  }
}

export function releasedPage(link: LinkState): LessonPage | null {
  const { run, instant } = pageKeysOf(link)
  const [step, question, answer] = (TABLE as PageTable)[run]?.[instant]?.split(' ') ?? []
  if (!step) return null
  return { step, ...(question && { question }), ...(answer && { isAnswer: true }) }
}
