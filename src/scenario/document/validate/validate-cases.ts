/** Checks the references, placeholders and lengths in a lesson's written cases. */
import {
  CASE_PLACEHOLDER,
  CASE_PLACEHOLDERS,
  withNames,
} from '../../../simulation/trace/placeholder.ts'
import type { ScenarioDocument } from '../document.ts'
import { quoteValue, Refusal } from '../refusal.ts'
import type { WrittenCase } from '../schema/case-schema.ts'
import { checkFact } from './validate-lesson.ts'
import { checkRecord } from './validate-record.ts'
import { checkRunName } from './validate-story.ts'

const WORDS_MAX = 40

function checkPlaceholders(written: WrittenCase, place: string): void {
  const isOfLosses = written.domains.every((domain) => 'lose' in domain)
  const known: readonly string[] = isOfLosses ? CASE_PLACEHOLDERS : ['machine']
  const { situation, label, ...rest } = written
  for (const [placeholder, name = ''] of JSON.stringify(rest).matchAll(CASE_PLACEHOLDER))
    if (!known.includes(name))
      throw new Refusal(
        place,
        `${quoteValue(placeholder)} is not a placeholder of this case, which has {${known.join('}, {')}}`,
      )
  if (`${situation} ${label}`.match(CASE_PLACEHOLDER))
    throw new Refusal(place, 'situation and label serve all its faults, and so have no placeholder')
}

function checkCase(document: ScenarioDocument, written: WrittenCase, place: string): void {
  const words = written.text.trim().split(/\s+/).length
  if (words > WORDS_MAX)
    throw new Refusal(place, `its text has ${words} words, and the limit is ${WORDS_MAX}`)
  checkPlaceholders(written, place)
  const { when, until } = withNames(written, { machine: '*', sender: '*', receiver: '*' })
  if (until) checkRecord(document, until, `${place}: until`)
  for (const condition of when)
    if ('occurs' in condition || 'never' in condition || 'is' in condition)
      checkFact(document, condition, `${place}: when`)
}

export function checkCases(document: ScenarioDocument): void {
  const { rounds = [], cases = [] } = document.whatIf ?? {}
  for (const [i, { run, from, to }] of rounds.entries()) {
    const place = `whatIf: rounds[${i}]`
    checkRunName(document, run, place)
    if (rounds.findIndex((each) => each.run === run) < i)
      throw new Refusal(place, 'another round has the same run')
    for (const at of [from, to]) if (at && !('ms' in at)) checkRecord(document, at, place)
  }
  for (const [i, written] of cases.entries()) {
    const place = `whatIf: cases[${i}] ${quoteValue(written.id)}`
    if (cases.findIndex(({ id }) => id === written.id) < i)
      throw new Refusal(place, 'another case has the same id')
    checkCase(document, written, place)
  }
}
