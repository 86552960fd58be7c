/** The likely mistakes in a scenario's rules and challenges that show without a run. The texts stay as they were typed. */

import { boldParts } from '../../base/marked-text.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { describePath } from '../../scenario/document/loading/plain.ts'
import { quoteValue } from '../../scenario/document/refusal.ts'
import { numberedLines } from '../../scenario/document/rules/code-evidence.ts'
import { placedRules, type RuleInFile } from '../../scenario/document/rules/rule-places.ts'
import { declaredRules } from '../../scenario/document/rules/rule-runs.ts'
import { citedRules } from '../../simulation/trace/rule-citations.ts'
import type { Warning } from '../../simulation/trace/setup.ts'
import { describeUnmatched } from './unmatched.ts'

interface PlacedText {
  readonly path: readonly (string | number)[]
  readonly text: string
}

/** Asterisks at one end of a word. A power, such as `2**n`, has an operand on both sides. */
const LONE_MARK = /(?<![\p{L}\d)\]])\*\*\p{L}+|\p{L}+\*\*(?![\p{L}\d(-])/gu
const PLACEHOLDER = /\{([A-Za-z]{3,}):([^\s{}]+)(\}?)/g
const WORDED_FIELDS: readonly unknown[] = ['text', 'write', 'scene']
const VERDICT_FIELDS: readonly unknown[] = ['says', 'violationSays', 'explanation']

function textsIn(value: unknown, path: PlacedText['path'] = []): PlacedText[] {
  if (typeof value === 'string') return [{ path, text: value }]
  return Object.entries(value ?? {}).flatMap(([key, each]) =>
    textsIn(each, [...path, Array.isArray(value) ? Number(key) : key]),
  )
}

function markWarnings(document: ScenarioDocument, { path, text }: PlacedText): Warning[] {
  const place = describePath(document, path)
  const names = new Map([
    ['switch', { lack: 'There is no parameter', known: document.switches.map(({ key }) => key) }],
    ['metric', { lack: 'There is no metric', known: document.metrics.map(({ name }) => name) }],
  ])
  const kinds = [...names.keys(), 'rule']
  const ofPlaceholders = [...text.matchAll(PLACEHOLDER)].flatMap(
    ([typed, kind = '', name = '', end]) => {
      if (!kinds.includes(kind))
        return describeUnmatched(place, 'No placeholder begins with', kind, kinds)
      if (!end) return { place, says: `${quoteValue(typed)} lacks its closing brace.` }
      const { lack, known } = names.get(kind) ?? {}
      return lack && known && !known.includes(name)
        ? describeUnmatched(place, lack, name, known)
        : []
    },
  )
  const ofAsterisks = boldParts(text)
    .flatMap((part) => part.match(LONE_MARK) ?? [])
    .map((typed) => ({
      place,
      says: `The asterisks of ${quoteValue(typed)} have no partner, so they are shown as typed.`,
    }))
  return [...ofPlaceholders, ...ofAsterisks]
}

function citationWarnings(document: ScenarioDocument, { path, text }: PlacedText): Warning[] {
  const isHighlight = path.at(-2) === 'highlight' && /^rule:\S/.test(text)
  const ids = declaredRules(document).map(({ id }) => id)
  const isLeftOut = !isHighlight && path[0] !== 'rules' && path[0] !== 'challenges'
  const lack = isLeftOut ? 'A sentence is left out, because there is no rule' : 'There is no rule'
  return (isHighlight ? [text.slice('rule:'.length)] : citedRules(text))
    .filter((id) => !ids.includes(id))
    .map((id) => describeUnmatched(describePath(document, path), lack, id, ids))
}

function lineNumberWarnings({ rule, place }: RuleInFile): Warning[] {
  const hasNumbers = rule.evidence
    .flatMap((each) => ('kind' in each ? [each, each.unless ?? []].flat() : []))
    .some((pattern) => 'kind' in pattern && numberedLines(pattern))
  const says =
    'It names lines by their numbers, which any edit may shift. Quote their code with “executes”.'
  return hasNumbers ? [{ place: `${place}: evidence`, says }] : []
}

export function ruleTextWarnings(document: ScenarioDocument): Warning[] {
  const { rules, story, predictions, takeaway, whatIf, notes, outcomes } = document
  const worded = textsIn({ rules }).filter(({ path }) => WORDED_FIELDS.includes(path.at(-1)))
  const bold = worded.flatMap(({ text }) => boldParts(text).filter((_, i) => i % 2 === 1))
  return [
    ...worded.flatMap((each) => markWarnings(document, each)),
    ...Object.keys(rules?.tones ?? {})
      .filter((name) => !bold.includes(name))
      .map((name) => describeUnmatched('rules: tones', 'No rule has the bold name', name, bold)),
    ...textsIn({ rules, story, predictions, takeaway, whatIf, notes, outcomes }).flatMap((each) =>
      citationWarnings(document, each),
    ),
    ...placedRules(document).flatMap(lineNumberWarnings),
  ]
}

/** A caption with such a placeholder is refused, but challenges have been stored with them. */
export const challengeTextWarnings = (document: ScenarioDocument): Warning[] =>
  textsIn({ challenges: document.challenges })
    .filter(({ path }) => VERDICT_FIELDS.includes(path.at(-1)))
    .flatMap((each) => [...markWarnings(document, each), ...citationWarnings(document, each)])
