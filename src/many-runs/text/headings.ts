/** Gives a text the values and the machines' names of a session. */
import { runsShell } from '../../scenario/document/by-hand.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { withValues } from '../../scenario/text/edit.ts'
import { faultNamed } from '../../scenario/text/keywords.ts'
import { parseText } from '../../scenario/text/parse.ts'
import type { Step } from '../../scenario/text/parsed-text.ts'
import { formatIntervention, parseIntervention } from '../../sharing/links/interventions.ts'
import {
  type Renaming,
  renameInAction,
  renameInLine,
} from '../../simulation/trace/machine-names.ts'
import type { ParameterValue } from '../../simulation/trace/run-inputs.ts'
import { sandboxValues, type Values } from './values.ts'

/** The values of `own` that differ from those of `other`, with the seed among them. */
export function valuesBeyond(
  document: ScenarioDocument,
  own: Values,
  other: Values,
): Record<string, ParameterValue> {
  const defaults = Object.fromEntries(document.switches.map((each) => [each.key, each.default]))
  const all = ({ parameters, seed }: Values): Record<string, ParameterValue> => ({
    ...defaults,
    names: document.names ?? '',
    ...parameters,
    seed,
  })
  const before = all(other)
  return Object.fromEntries(
    Object.entries(all(own)).filter(([key, value]) => `${value}` !== `${before[key]}`),
  )
}

export function withSetLine(document: ScenarioDocument, text: string, values: Values): string {
  const isFromDefaults = runsShell(document) && !parseText(text).system
  const usual = isFromDefaults ? defaultInputs(document) : sandboxValues(document)
  return withValues(text, 'set', valuesBeyond(document, values, usual))
}

/** A file's name or a text in a shell's line is no machine, even if it looks like one. */
function renamedWords({ line, act }: Step, rename: Renaming): string {
  const inWords = (text: string): string => text.replace(/(?<=[\s,@])\w+|^\w+(?=[.\s:])/g, rename)
  if (act.kind === 'exact') {
    const read = parseIntervention(act.text)
    if (!read.ok) return line.text
    const renamed = formatIntervention(renameInAction(read.intervention, rename))
    return line.text.replace(act.text, () => renamed)
  }
  const isCommand = act.kind === 'operation' && !faultNamed(act.text.replace(/\s.*/, ''))
  const at = isCommand ? line.text.lastIndexOf(act.text) : line.text.length
  return inWords(line.text.slice(0, at)) + renameInLine(line.text.slice(at), rename)
}

export function withNames(text: string, rename: Renaming): string {
  const { lines, steps } = parseText(text)
  const rows = lines.map(({ from, to }) => text.slice(from, to))
  for (const step of steps) {
    const { number, text: old } = step.line
    rows[number - 1] = rows[number - 1]?.replace(old, () => renamedWords(step, rename)) ?? ''
  }
  return rows.join('\n')
}
