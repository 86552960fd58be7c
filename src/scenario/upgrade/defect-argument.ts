/**
 * The programs of circuits and gateways took `defect: "no-release"` for what is now `omit: "release"`.
 * If a process had both arguments, `omit` counted only while `defect` was "none".
 */

import type { ParameterValue } from '../../simulation/trace/run-inputs.ts'
import type { Argument, ProcessSpec, ScenarioDocument } from '../document/document.ts'

const PROGRAMS = ['link-writer', 'link-reader', 'gateway-proxy', 'gateway-agent']

type Binding = Extract<Argument, { readonly switch: string }>

/** Each value of the parameter that `defect` follows, with the word that it gives. */
function wordsOf(
  { switch: key, map }: Binding,
  { switches }: ScenarioDocument,
): (readonly [value: ParameterValue, word: ParameterValue])[] {
  const parameter = switches.find((each) => each.key === key)
  const values =
    parameter?.kind === 'choice'
      ? parameter.values.map(({ value }) => value)
      : Object.keys(map ?? {}).map(Number)
  return values.map((value) => [value, map?.[`${value}`] ?? value])
}

function withoutDefect(process: ProcessSpec, document: ScenarioDocument): ProcessSpec[] {
  const { defect, ...args } = process.args ?? {}
  if (defect === undefined || !PROGRAMS.includes(`${process.program}`)) return [process]
  const { omit = 'nothing' } = args
  const omitFor = <Own extends Argument>(word: ParameterValue, own: Own): Own | string =>
    word === 'none' ? own : `${word}`.replace(/^no-/, '')
  const omitting = (step: Argument): ProcessSpec => ({ ...process, args: { ...args, omit: step } })
  if (typeof defect === 'string') return [omitting(omitFor(defect, omit))]
  // A `defect` that gives no words was never valid, and is still refused.
  if (typeof defect !== 'object' || !('switch' in defect)) return [process]
  const words = wordsOf(defect, document)
  if (words.length === 0) return [process]
  if (typeof omit === 'string') {
    const map = Object.fromEntries(words.map(([value, word]) => [value, omitFor(word, omit)]))
    return [omitting({ switch: defect.switch, map })]
  }
  // One argument cannot follow two parameters. The process is therefore listed once for each value of the first,
  // with a condition such as `flaw = none`, so that every run has only one of the copies.
  return words.map(([value, word]) => ({
    ...omitting(omitFor(word, omit)),
    when: [...(process.when ?? []), { switch: defect.switch, is: '=', value }],
  }))
}

export function withoutDefects(document: ScenarioDocument): ScenarioDocument {
  const processes = document.processes.flatMap((each) => withoutDefect(each, document))
  return { ...document, processes }
}
