/** A counterexample of each planted or public bug, and whether its explanation stops at the faulty code. */
import { readFileSync } from 'node:fs'
import { currentHandler } from '../../analysis/protocol/code-trace.ts'
import type { PrintedExplanation } from '../../cli/explain.ts'
import type { ExplainedRun, Explanation } from '../../explanation/explanation.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { namedInputs } from '../../scenario/document/story/pictures.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { caseStudies } from '../../systems/famous-bugs/case-studies/index.ts'
import { documentFrom } from './planted.ts'

export interface KnownBug {
  readonly name: string
  readonly document: ScenarioDocument
  readonly inputs: RunInputs
  /** A line, or a variable that should have been durable. */
  readonly faulty: number | string
}

const FAULTY_CODE: Readonly<Record<string, string>> = {
  'kafka-truncation': 'self.log = self.log[:self.watermark]',
  'raft-broken-link': 'elif PRE_VOTE:',
  'lock-without-fencing': 'if FENCING:',
  'etcd-read-index': 'if NUMBERED else',
}

const fixture = (name: string): string => readFileSync(`src/testing/fixtures/${name}`, 'utf8')

function bugOf(row: string): KnownBug {
  const [file, setting = '', faulty = '', seed, faults = ''] = row.split(/ \| ?/)
  const document = documentFrom(fixture(`${file}.py`))
  const inputs = {
    ...defaultInputs(document),
    seed: Number(seed),
    parameters: Object.fromEntries([setting.split('=')]),
    interventions: faults.split(' ').filter(Boolean).map(parseFault),
  }
  return { name: `${file} ${setting}`, document, inputs, faulty: Number(faulty) || faulty }
}

export const knownBugs = (): KnownBug[] => [
  ...fixture('counterexamples.txt').trim().split(/\r?\n/).slice(1).map(bugOf),
  ...caseStudies.map((document) => {
    const { id, protocol = '' } = document
    const faulty =
      protocol.split('\n').findIndex((line) => line.includes(FAULTY_CODE[id] ?? id)) + 1
    return { name: id, document, inputs: namedInputs(document, 'failure'), faulty }
  }),
]

/** The printed steps in their order, with the folded ones. */
export const wholeStory = ({ steps }: PrintedExplanation): string =>
  steps
    .flatMap((step) => step.folded ?? step)
    .sort((a, b) => (a.number ?? 0) - (b.number ?? 0))
    .map(({ text }) => text)
    .join('\n')

/** Whether a step's handler executes the faulty line, or a step tells of the variable's loss. */
export function isFaultShown(
  { faulty }: KnownBug,
  run: ExplainedRun,
  { steps }: Explanation,
): boolean {
  const { trace } = run.model
  return steps.some(({ causes, picture, isAtEnd }) => {
    const { sentence = '', isFault } = causes.at(-1) ?? {}
    if (typeof faulty === 'string') return new RegExp(`loses its .*\\b${faulty}\\b`).test(sentence)
    const lines = currentHandler(trace, trace.prefix(picture.to))?.lines.split(',')
    return !isFault && !isAtEnd && lines?.includes(`${faulty}`)
  })
}
