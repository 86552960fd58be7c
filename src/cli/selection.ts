/** The options that select a run: a scenario, file or link, with its seed, parameters and faults. */

import type { ResolveOptions } from '../many-runs/text/resolve.ts'
import { bindDocument } from '../scenario/document/binding/bind.ts'
import { defaultInputs } from '../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import type { Challenge } from '../scenario/document/schema/challenge-schema.ts'
import type { ResolvedText } from '../scenario/text/resolved-text.ts'
import { readAssignment, readPair } from '../sharing/links/assignments.ts'
import {
  type ParsedIntervention,
  parseIntervention,
  parseTypedLine,
} from '../sharing/links/interventions.ts'
import type { OwnScenario } from '../sharing/links/state.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import type { Intervention, ParameterValue, RunInputs } from '../simulation/trace/run-inputs.ts'
import { isFromTerminal } from '../simulation/trace/run-inputs.ts'
import { typedFault } from '../simulation/trace/typed-faults.ts'
import { type Parsed, wholeNumber } from './arguments.ts'
import { challengeNamed } from './challenge.ts'
import { scenarioNamed } from './scenario-named.ts'
import { TextFile } from './text-file.ts'

export const SELECTION_OPTIONS = {
  link: { type: 'string' },
  file: { type: 'string' },
  goal: { type: 'string' },
  var: { type: 'string', multiple: true },
  seed: { type: 'string' },
  set: { type: 'string', multiple: true },
  at: { type: 'string', multiple: true },
  type: { type: 'string', multiple: true },
  json: { type: 'boolean' },
} as const

export interface Selection {
  readonly document: ScenarioDocument
  readonly inputs: RunInputs
  readonly challenge?: Challenge | undefined
  /** Present if the link holds a user's own scenario. */
  readonly ownScenario?: OwnScenario | undefined
  /** Present if the file is a scenario's text. The inputs then begin with those of its main run. */
  readonly text?: { readonly file: TextFile; readonly resolved: ResolvedText }
}

/** `named` is a challenge to attempt; it supplies the parameters and the seed, unless a link has its own. */
export async function select(
  parsed: Parsed<typeof SELECTION_OPTIONS>,
  usage: string,
  named?: string,
): Promise<Selection> {
  const { challenge: linkedChallenge, ...found } = await source(parsed, usage)
  const { document, inputs } = found
  if (found.text && named !== undefined)
    throw new BadInput('--challenge needs the lesson’s own run, which a scenario’s text replaces.')
  const challenge = named === undefined ? linkedChallenge : challengeNamed(document, named)
  const { seed, set = [], at = [], type = [] } = parsed.values
  const given = parsed.values.link === undefined ? challenge : undefined
  const parameters = {
    ...given?.set,
    ...inputs.parameters,
  }
  // A link already says which of the tour's commands run.
  if (
    type.length > 0 &&
    !inputs.interventions.some(isFromTerminal) &&
    document.switches.some(({ key }) => key === 'tour')
  )
    parameters.tour = 'off'
  for (const assignment of set) setParameter(parameters, assignment, document)
  const interventions = [
    ...inputs.interventions,
    ...at.map(parseIntervention).map(interventionOf),
    ...withTypedFaults(type.map(parseTypedLine).map(interventionOf), document, parameters),
  ]
  return {
    ...found,
    challenge,
    inputs: {
      ...inputs,
      parameters,
      interventions,
      seed: seed === undefined ? (given?.seed ?? inputs.seed) : wholeNumber('--seed', seed),
    },
  }
}

function withTypedFaults(
  lines: Intervention[],
  document: ScenarioDocument,
  parameters: RunInputs['parameters'],
): Intervention[] {
  const bind = lines.length > 0 ? bindDocument(document, parameters) : null
  // The run reports why a document cannot be bound.
  if (!bind?.ok) return lines
  const hosts = bind.bound.hosts.map(({ name }) => name)
  return lines.map((line) => {
    const fault = typedFault(line.text ?? '', line.target, hosts)
    if (typeof fault === 'string') throw new BadInput(`--type: ${fault}.`)
    return fault ? { time: line.time, ...fault } : line
  })
}

async function source(
  { values, positionals }: Parsed<typeof SELECTION_OPTIONS>,
  usage: string,
): Promise<Selection> {
  const { file, link, goal, var: variables } = values
  if (positionals.length > 1)
    throw new BadInput(`One scenario at a time: ${positionals.join(' or ')}.`)
  if ([...positionals, file, link].filter((each) => each !== undefined).length !== 1)
    throw new BadInput(`Name one scenario, file or link. Usage: ${usage}`)
  if ((goal || variables) && file === undefined)
    throw new BadInput('--goal and --var need --file with a makefile.')
  if (link !== undefined) return (await import('./linked-run.ts')).linked(link)
  const document =
    file === undefined
      ? scenarioNamed(positionals[0] ?? '')
      : (await import('./files.ts')).loadFile(
          file,
          goal,
          new Map(variables?.map((each) => orBadInput(readPair('--var', each)))),
        )
  if (!(document instanceof TextFile)) return { document, inputs: defaultInputs(document) }
  const resolved = await document.resolved({ values: overridesOf(values, document.document) })
  await document.warn(resolved)
  return {
    document: document.document,
    inputs: resolved.main.inputs,
    text: { file: document, resolved },
  }
}

/** The values of `--set` and `--seed`, which override those of a text's `set` line. */
export function overridesOf(
  { set = [], seed }: Pick<Parsed<typeof SELECTION_OPTIONS>['values'], 'set' | 'seed'>,
  document: ScenarioDocument,
): ResolveOptions['values'] {
  const parameters = {}
  for (const assignment of set) setParameter(parameters, assignment, document)
  return { parameters, ...(seed !== undefined && { seed: wholeNumber('--seed', seed) }) }
}

function orBadInput<Value>(read: Value | string): Value {
  if (typeof read === 'string') throw new BadInput(read)
  return read
}

export function setParameter(
  values: Record<string, ParameterValue>,
  assignment: string,
  document: ScenarioDocument | null,
): void {
  const [key, value] = orBadInput(readAssignment('--set', assignment, document))
  values[key] = value
}

function interventionOf(parsed: ParsedIntervention): Intervention {
  if (!parsed.ok) throw new BadInput(parsed.sentence)
  return parsed.intervention
}
