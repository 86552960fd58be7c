/** Compares a scenario with its file in baseline/, and with what releases recorded. */
import {
  caseStudies,
  exercises,
  library,
  libraryDocument,
} from '../../scenario/registry/catalogue.ts'
import { differences, readBaseline, writeBaseline } from './baseline-file.ts'
import { recordsHash } from './corpus.ts'
import { releasedIds, type Section, sectionsOf } from './sections.ts'

/** One for each baseline file. */
export const baselineIds = (): string[] => [
  ...new Set([...[...library, ...exercises, ...caseStudies].map(({ id }) => id), ...releasedIds()]),
]

/** A check may come to be exercised, as some are only in a run that is recorded. */
const keeps = (value: string | undefined, released: string): boolean =>
  value === released || (released === 'not exercised' && value === 'exercised')

/** The changes that no update of the baseline may hide. */
function brokenPromises({ heading, released, ...section }: Section, current?: number): string[] {
  const values = { ...section.values, records: recordsHash(section.values.fingerprint ?? '') }
  const problems = released.flatMap(({ release, revision, values: kept, missingNames = [] }) => {
    const isRevised = revision !== null && current !== undefined && current > revision
    const changed = Object.keys(isRevised ? {} : kept).filter(
      (key) => !keeps(values[key], kept[key]),
    )
    return [
      ...missingNames.map((name) => `${name} of ${release} is gone`),
      ...changed.map((key) => `${key} was ${kept[key]} in ${release}, and is ${values[key]}`),
      ...((current ?? revision) < revision ? [`the revision is lower than in ${release}`] : []),
    ]
  })
  const { endReason = 'time' } = values
  if (!['quiescent', 'time'].includes(endReason)) problems.push(`it ends with “${endReason}”`)
  return problems.map((problem) => `${heading}: ${problem}`)
}

/** The checks that found nothing share two lines. */
function condensed(values: Section['values']): Section['values'] {
  const lines: Record<string, string> = {}
  const headings = { exercised: 'checks that hold', 'not exercised': 'checks not exercised' }
  for (const [key, value] of Object.entries(values)) {
    const shared = key.startsWith('check ') && headings[value]
    if (shared) lines[shared] = `${lines[shared] ?? ''} ${key.slice('check '.length)}`.trim()
    else lines[key] = value
  }
  return lines
}

/** With `update`, the file is rewritten unless a promise is broken. */
export async function compare(
  id: string,
  update: boolean,
): Promise<{ broken: string[]; changed: string[] }> {
  const sections = await sectionsOf(id)
  const today = new Map(sections.map((each) => [each.heading, condensed(each.values)]))
  if (today.size < sections.length) throw new Error(`Two sections of ${id} have the same heading.`)
  const broken = sections.flatMap((each) => brokenPromises(each, libraryDocument(id)?.revision))
  const changed = differences(readBaseline(id), today)
  if (update && broken.length === 0) writeBaseline(id, today)
  return { broken, changed }
}
