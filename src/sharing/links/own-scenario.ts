/** How a link holds a user's own scenario, and what students get of it. */

import * as v from 'valibot'
import { LIMITS } from '../../scenario/document/limits.ts'
import { type Plain, TEXT_MAX } from '../../scenario/document/loading/plain.ts'
import { Refusal } from '../../scenario/document/refusal.ts'
import {
  kebab,
  list,
  objectOf,
  parameterKey,
  parameterValue,
  table,
  text,
  wholeNumber,
} from '../../scenario/document/schema/base-schemas.ts'
import { parseWithSchema } from '../../scenario/document/schema/parse-with-schema.ts'
import type { ResolvedRun } from '../../scenario/text/resolved-text.ts'
import { formatIntervention } from './interventions.ts'
import { publicPart, SCENARIO } from './public-fields.ts'
import { readInterventions } from './raw.ts'
import type { LinkState, OwnScenario } from './state.ts'

/** The size of a link limits its lists long before this. */
const ITEMS_MAX = 5000

const whole = wholeNumber(0, Number.MAX_SAFE_INTEGER)

/** A text is in pieces, because no single string in a link may be as long. */
const pieces = list(text(TEXT_MAX), ITEMS_MAX)

const piecesOf = (written: string): string[] =>
  written.match(new RegExp(`.{1,${TEXT_MAX / 2}}`, 'gsu')) ?? []

const storedRun = objectOf({
  scenario: kebab,
  revision: whole,
  parameters: table(parameterKey, parameterValue),
  seed: whole,
  horizonNs: v.exactOptional(wholeNumber(0, LIMITS.horizonNs)),
  do: list(text(300), ITEMS_MAX),
  lines: list(
    objectOf({
      ns: whole,
      made: list(whole, ITEMS_MAX),
      missing: v.exactOptional(text(TEXT_MAX)),
      isPast: v.exactOptional(v.literal(true)),
    }),
    ITEMS_MAX,
  ),
  endNs: whole,
})

const storedWords = { title: text(LIMITS.titleCharacters, 0), instructions: text(TEXT_MAX, 0) }

const stored = objectOf({
  id: v.exactOptional(kebab),
  ...storedWords,
  text: v.exactOptional(pieces),
  resolved: v.exactOptional(
    objectOf({
      text: pieces,
      words: v.exactOptional(objectOf(storedWords)),
      main: storedRun,
      compared: v.exactOptional(storedRun),
    }),
  ),
})

function writeRun({ inputs: { interventions, ...inputs }, ...run }: ResolvedRun): object {
  return { ...inputs, do: interventions.map(formatIntervention), ...run }
}

function readRun({ lines, endNs, do: all, ...run }: v.InferOutput<typeof storedRun>): ResolvedRun {
  if (lines.some(({ made }) => made.some((index) => index >= all.length)))
    throw new Refusal('its text', 'names an action that its run does not have')
  return { inputs: { ...run, interventions: readInterventions(all) }, lines, endNs }
}

export function writeScenario({ text: written, resolved, ...words }: OwnScenario): object {
  return {
    ...words,
    ...(written !== undefined && { text: piecesOf(written) }),
    ...(resolved && {
      resolved: {
        text: piecesOf(resolved.text),
        ...(resolved.words && { words: resolved.words }),
        main: writeRun(resolved.main),
        ...(resolved.compared && { compared: writeRun(resolved.compared) }),
      },
    }),
  }
}

export function readScenario(raw: object): OwnScenario {
  const { text: written, resolved, ...words } = parseWithSchema(stored, raw as Plain)
  return {
    ...words,
    ...(written && { text: written.join('') }),
    ...(resolved && {
      resolved: {
        text: resolved.text.join(''),
        ...(resolved.words && { words: resolved.words }),
        main: readRun(resolved.main),
        ...(resolved.compared && { compared: readRun(resolved.compared) }),
      },
    }),
  }
}

/** Its text is the last that had a run, and so has neither comments nor unfinished lines. Its title is that text's too. */
export function scenarioForStudents({ text: written, ...own }: OwnScenario): OwnScenario {
  const ran = own.resolved && { ...own.resolved.words, text: own.resolved.text }
  return publicPart({ ...own, ...ran }, SCENARIO, { hasNotes: false })
}

export function withStudentsScenario(link: LinkState): LinkState {
  const { ownScenario: own } = link
  const isPublic = !own || (own.id === undefined && own.text === own.resolved?.text)
  return isPublic ? link : { ...link, ownScenario: scenarioForStudents(own) }
}
