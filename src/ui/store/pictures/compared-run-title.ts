import { withDiagramNames } from '../../../analysis/lesson/diagram-names.ts'
import { machineNamer } from '../../../analysis/lesson/work.ts'
import {
  driftWords,
  holdWords,
  jumpWords,
  targetEntity,
  targetName,
} from '../../../analysis/wording/describe-intervention.ts'
import { duration } from '../../../analysis/wording/durations.ts'
import { capital } from '../../../analysis/wording/names.ts'
import { count, length } from '../../../analysis/wording/numbers.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { isRepair } from '../../../simulation/trace/actions.ts'
import { isCall } from '../../../simulation/trace/calls.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import type { ActionName } from '../../../simulation/trace/kinds.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import {
  type Intervention,
  interventionName,
  isTyped,
} from '../../../simulation/trace/run-inputs.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import type { AppState, RunView } from '../app-state.ts'
import {
  comparedKeys,
  describeValues,
  differingValues,
  isSameRun,
  isVaried,
  parameterIn,
} from '../changes/values.ts'
import { rivalRun, variedRival } from '../story/rival.ts'
import { stepHere } from '../story/steps.ts'

const DONE: Readonly<Record<ActionName, (amount: number) => string>> = {
  lose: () => 'is lost',
  corrupt: () => 'is corrupted',
  delay: (us) => `is delayed by ${length(us * 1000)}`,
  duplicate: () => 'is duplicated',
  crash: () => 'crashes',
  reboot: () => 'reboots',
  slow: (percent) => `runs at ${percent} %`,
  pause: (us) => `pauses${us > 0 ? ` for ${length(us * 1000)}` : ''}`,
  cut: (metre) => `is cut at ${metre} m`,
  isolate: () => 'is isolated',
  heal: () => 'is reconnected',
  destroy: () => 'is killed',
  pin: (slots) => `waits ${count(slots, 'slot')}`,
  decay: (block) => `loses block ${block}`,
  tear: () => 'tears its next write',
  interrupt: () => 'loses power during its next write',
  wreck: () => 'breaks',
  replace: () => 'is replaced',
  type: () => 'gets a command',
  halt: () => 'has a dead processor',
  disconnect: () => 'fails',
  reconnect: () => 'is repaired',
  hold: (us) => `is held back ${holdWords(us)}`,
  fire: () => 'fires early',
  call: () => 'is asked for an operation',
  stall: (us) => `leaves after a pause of ${length(us * 1000)}`,
  'crash-before': () => 'is stopped by its sender’s crash',
  drift: (ppm) => `has a clock that runs ${driftWords(ppm)}`,
  jump: (us) => `has a clock that jumps ${jumpWords(us)}`,
}

function doneWords({ action, amount, text }: Intervention): string {
  if (text) return `runs “${text}”`
  return DONE[action](amount ?? 0)
}

/** These strike when their frame is on the cable, or at the next write: not when the reader asked for them. */
const LATER: Partial<Record<ActionName, true>> = {
  lose: true,
  corrupt: true,
  delay: true,
  duplicate: true,
  hold: true,
  stall: true,
  'crash-before': true,
  pin: true,
  tear: true,
  interrupt: true,
}

function whenWords({ action, time }: Intervention): string {
  if (action in LATER) return ''
  return time === 0 ? ' from the start' : ` at ${duration(time)}`
}

/** As a person says it: an address in a trace is none. */
function nameOf(run: RunView, fault: Intervention): string {
  const { target } = fault
  if (/^cable/.test(target)) return 'The cable'
  const [{ trace }, model] = [run, lessonModelOf(run)]
  const entity = targetEntity(trace, fault)
  const name = targetName(trace, fault, machineNamer(model))
  const isHost = entity !== NONE && trace.typeOf(entity) === EntityType.host
  return isHost ? name : capital(withDiagramNames(model, entity, name), model?.trace)
}

/** It only stops the lesson's script, and is no action of the user's. */
const isEmptyLine = (entry: Intervention): boolean => isTyped(entry) && !entry.text

function nounFor(entry: Intervention): string {
  if (isTyped(entry)) return 'command'
  if (isCall(entry)) return 'operation'
  if (entry.action === 'reboot') return 'restart'
  return isRepair(entry.action) ? 'repair' : 'fault'
}

/** Names a run by what it has and the other lacks. */
export function comparedRunTitle(run: RunView, other: RunView, document: ScenarioDocument): string {
  const key = (fault: Intervention): string =>
    `${interventionName(fault)} ${fault.amount} ${fault.text}`
  const onlyIn = (a: RunView, b: RunView): Intervention[] =>
    a.inputs.interventions.filter(
      (own) => !isEmptyLine(own) && !b.inputs.interventions.map(key).includes(key(own)),
    )
  const values = describeValues(document, differingValues(document, run.inputs, other.inputs))
  const [first, ...more] = onlyIn(run, other)
  if (first) {
    if (run.summary?.didNotApply.includes(interventionName(first)) && more.length === 0)
      return 'The fault had no effect'
    const what = `${nameOf(run, first)} ${doneWords(first)}${whenWords(first)}`
    const all = more.length > 0 ? `${what}, and ${count(more.length, 'more action')}` : what
    return values ? `${values}; ${all}` : all
  }
  const lacked = onlyIn(other, run)
  if (values || lacked.length === 0) return values || 'The same run'
  const nouns = lacked.map(nounFor)
  const kinds = [...new Set(nouns)].map((noun) =>
    nouns.indexOf(noun) === nouns.lastIndexOf(noun) ? noun : `${noun}s`,
  )
  // A run that keeps other faults must not seem to have none.
  const keepsFault = run.interventions?.some((each) => nounFor(each) === 'fault')
  return `Without the ${keepsFault && nouns.includes('fault') ? 'added ' : ''}${kinds.length > 2 ? 'changes' : kinds.join(' and ')}`
}

/** The author's titles may name other values, so a step's two runs with the user's are named by their difference. */
export function withRivalTitles(state: AppState, drawn: PictureRun[]): PictureRun[] {
  const { document, run, named } = state
  const rival = (named === null || isVaried(state)) && variedRival(state) && rivalRun(state)
  const step = rival && stepHere(state)
  if (!document || !run || !rival || !step) return drawn
  const keys = comparedKeys(document, step)
  return drawn.map((each, i) => {
    const [own, other] = i === 0 ? [run, rival] : [rival, run]
    const title = isSameRun(document, own.inputs, other.inputs)
      ? valuesIn(document, own, keys) || `Up to ${duration((each.step?.to ?? each.cursor).time)}`
      : comparedRunTitle(own, other, document)
    return { ...each, title }
  })
}

function valuesIn(
  document: ScenarioDocument,
  { inputs }: RunView,
  keys: readonly string[],
): string {
  const values = keys.map((key) => [key, parameterIn(document, inputs, key)])
  return describeValues(document, Object.fromEntries(values))
}
