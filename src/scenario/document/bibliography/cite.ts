/** The library's bibliography. A lesson's document holds copies of the entries that it cites, so the page never loads the rest. */
import type { Reading } from '../document.ts'
import { EARLY_PAPERS } from './early-papers.ts'
import { LATER_PAPERS } from './later-papers.ts'
import { MANUALS } from './manuals.ts'
import { TEXTBOOKS } from './textbooks.ts'

export const BIBLIOGRAPHY = { ...EARLY_PAPERS, ...LATER_PAPERS, ...TEXTBOOKS, ...MANUALS }

export const cite = (work: keyof typeof BIBLIOGRAPHY, why: string): Reading => ({
  ...BIBLIOGRAPHY[work],
  why,
})
