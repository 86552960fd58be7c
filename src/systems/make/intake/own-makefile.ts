/** Puts a user's makefile into the scenario document, which is then run, shared and saved. */

import type {
  ProcessSpec,
  ScenarioDocument,
  StoryStep,
  Suggestion,
} from '../../../scenario/document/document.ts'
import { MAKEFILE_BYTES_MAX, withoutFence } from '../../../scenario/document/loading/input-file.ts'
import { HOST_LIMITS, type Load, loadDocument } from '../../../scenario/document/loading/load.ts'
import { TEXT_MAX } from '../../../scenario/document/loading/plain.ts'
import { type MakeGraph, makeGraph } from '../makefile/graph.ts'
import { splitLines } from '../makefile/lines.ts'
import { MakefileError, NOWHERE } from '../makefile/makefile-error.ts'
import { takesCpu } from './pack.ts'

/** Parameters that apply to any makefile. */
const PARAMETERS = [
  'processors',
  'order',
  'cpuMsPerCompile',
  'ioMsPerCompile',
  'diskMs',
  'cacheKB',
  'touched',
  'placement',
  'placements',
  'virtualProcessors',
  'pollSeconds',
  'answers',
]
const WHOLE_SCHEDULE = { at: { kind: 'runEnd' }, figures: ['schedule'] }
/** A document keeps each line as a text, and may not have many more parts. */
const LINES_MAX = 40_000
/** A recipe's time, ms, as the makefile may name it and the scenario's parameter turns it. */
const RECIPE_MS = { name: 'CPU', switch: 'cpuMsPerCompile' } as const

/** With the master's machine, the file server and the run server a link's document may have no more. */
const PROCESSORS_MAX = HOST_LIMITS.link - 4

const isMaster = ({ program }: ProcessSpec) => program === 'make-master'

export function hasMaster({ processes }: ScenarioDocument): boolean {
  return processes.some(isMaster)
}

/** The makefile’s text where the document has a reader’s own; empty where it is the lesson’s. */
export function makefileOf({ processes }: ScenarioDocument): string {
  const lines: unknown = processes.find(isMaster)?.args?.makefile
  const own = Array.isArray(lines) && lines.every((line) => typeof line === 'string')
  return own ? lines.join('\n') : ''
}

/** The document with this makefile, or one sentence why there is none. */
export function withMakefile(base: ScenarioDocument, pasted: string): Load {
  // Comments in Latin-1 decode to U+FFFD, which a link or a saved scenario may not contain.
  const text = withoutFence(pasted).replaceAll('\ufffd', '?')
  try {
    checkLines(linesOf(text))
    const document = written(base, text, makeGraph(text, '', givenBy(base, text)))
    // What is saved as a file is to be opened again.
    if (utf8Length(JSON.stringify(document)) > MAKEFILE_BYTES_MAX)
      throw new MakefileError(
        NOWHERE,
        'is too long: with its scenario it would be more than a megabyte',
      )
    return loadDocument(document, { hosts: HOST_LIMITS.link })
  } catch (error) {
    if (error instanceof MakefileError) return { ok: false, sentence: error.message, place: '' }
    throw error
  }
}

/** A document's strings are limited, so a long line is continued with a backslash at a space. */
function linesOf(text: string): readonly string[] {
  return splitLines(text).flatMap((line) => {
    const parts: string[] = []
    const prefix = line.startsWith('#| ') ? '#| ' : ''
    let rest = line
    while (rest.length > TEXT_MAX) {
      const cut = rest.lastIndexOf(' ', TEXT_MAX - 2)
      if (cut < TEXT_MAX / 2) break
      parts.push(`${rest.slice(0, cut)} \\`)
      rest = prefix + rest.slice(cut)
    }
    return [...parts, rest]
  })
}

const utf8Length = (text: string): number => encodeURI(text).replace(/%../g, '.').length

function checkLines(lines: readonly string[]): void {
  if (lines.length > LINES_MAX) throw new MakefileError(NOWHERE, `has more than ${LINES_MAX} lines`)
  const long = lines.findIndex((line) => line.length > TEXT_MAX)
  if (long >= 0)
    throw new MakefileError(
      { line: long + 1 },
      `it is longer than ${TEXT_MAX} characters; break it with a backslash`,
    )
}

/** The variables that the scenario supplies, at the default parameters. */
export function givenBy(
  { switches: parameters }: ScenarioDocument,
  text: string,
): ReadonlyMap<string, string> {
  const turned = parameters.find(({ key }) => key === RECIPE_MS.switch)
  return new Map(turned && takesCpu(text) ? [[RECIPE_MS.name, String(turned.default)]] : [])
}

function written(base: ScenarioDocument, text: string, graph: MakeGraph): ScenarioDocument {
  const files = graph.files.length
  // These parts were written for the lesson's own program.
  const { pair, promisedWhen, figures, runs, effects, notes, takeaway, ...rest } = base
  return {
    ...rest,
    id: 'own-makefile',
    revision: 1,
    title: 'Your own makefile',
    subtitle: 'Parallel make',
    from: '',
    switches: base.switches
      .filter(({ key }) => PARAMETERS.includes(key))
      .map((each) =>
        each.key === 'processors' && each.kind === 'number'
          ? { ...each, max: PROCESSORS_MAX }
          : each,
      ),
    hosts: base.hosts.map((host) =>
      host.disk?.files === undefined ? host : { ...host, disk: { ...host.disk, files } },
    ),
    processes: base.processes.map((part) =>
      isMaster(part) ? { ...part, args: argumentsOf(part, text) } : part,
    ),
    // The times are the makefile's, so the lesson's remarks on its invented ones do not apply.
    metrics: base.metrics.map((each) =>
      each.name === 'speedupRatio' ? { ...each, label: 'Speedup' } : each,
    ),
    sweeps: (base.sweeps ?? []).map(({ x, note, ...sweep }) => ({
      ...sweep,
      ...(note && { note: note.replace('The job times are invented. ', '') }),
      x: { ...x, values: x.values.filter((value) => Number(value) <= PROCESSORS_MAX) },
    })),
    story: base.story
      .filter(({ run, ask }) => !run && !ask)
      .map((step) => fitted(plain(step), graph)),
    predictions: [],
    outcomes: (base.outcomes ?? []).filter(({ when }) =>
      when.every((fact) => !('switch' in fact) || PARAMETERS.includes(fact.switch)),
    ),
    ...(takeaway && { takeaway: { ...takeaway, picture: WHOLE_SCHEDULE } }),
    suggestions: (base.suggestions ?? []).filter(isOffered),
  }
}

/** A step that waits for the nth job must also occur in a small build. */
function fitted(step: StoryStep, { order }: MakeGraph): StoryStep {
  if (step.id !== 'made') return step
  return { ...step, at: { kind: 'jobOpen', nth: Math.min(12, order.length) } }
}

const isOffered = (suggestion: Suggestion): boolean =>
  !('set' in suggestion) || Object.keys(suggestion.set).every((key) => PARAMETERS.includes(key))

function plain({ when = [], suggestions, note, ...step }: StoryStep): StoryStep {
  const kept = when.filter(({ switch: key }) => PARAMETERS.includes(key))
  return {
    ...step,
    ...(kept.length > 0 && { when: kept }),
    ...(suggestions && { suggestions: suggestions.filter(isOffered) }),
  }
}

function argumentsOf({ args }: ProcessSpec, text: string): NonNullable<ProcessSpec['args']> {
  return {
    ...args,
    makefile: linesOf(text),
    set: takesCpu(text) ? [{ name: RECIPE_MS.name, value: { switch: RECIPE_MS.switch } }] : [],
    usualMs: { switch: RECIPE_MS.switch },
  }
}
