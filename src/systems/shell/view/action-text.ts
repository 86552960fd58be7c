/** A session as text: a line with the system's values, and then one action on each line. */

import { bindDocument } from '../../../scenario/document/binding/bind.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { either, quoteValue } from '../../../scenario/document/refusal.ts'
import { readAssignment, spelledAs } from '../../../sharing/links/assignments.ts'
import {
  formatIntervention,
  formatTime,
  parseIntervention,
} from '../../../sharing/links/interventions.ts'
import { ACTION_TABLE, actsOn } from '../../../simulation/trace/actions.ts'
import {
  NO_NAMES,
  namesIn,
  type Renaming,
  renameInIdentity,
  renaming,
} from '../../../simulation/trace/machine-names.ts'
import { hasOtherUsers, typingRefusal } from '../../../simulation/trace/other-users.ts'
import {
  type Intervention,
  isOpeningLine,
  isTyped,
  machinesIn,
  type ParameterValue,
  type RunInputs,
} from '../../../simulation/trace/run-inputs.ts'
import { lineProblem, SHELL_PROGRAM, trimmedLine } from '../../../simulation/trace/terminal.ts'
import { faultLine, typedFault } from '../../../simulation/trace/typed-faults.ts'
import { readTime } from '../../../ui/lesson/story/move-form.tsx'
import { differingValues } from '../../../ui/store/changes/values.ts'
import { asSentence } from '../../../ui/store/runs/runs.ts'

type Values = Pick<RunInputs, 'parameters' | 'seed'>

export interface System {
  readonly hosts: readonly string[]
  /** The machines on which the user can type. */
  readonly terminals: readonly string[]
  /** Those at which simulated users sit. */
  readonly occupied: readonly string[]
  /** A machine that has been given a name is also known by its standard one. */
  readonly givenName: Renaming
}

export interface Session extends Values {
  readonly system: System
  readonly actions: readonly Intervention[]
}

export interface TextProblem {
  /** Counted from 1. */
  readonly line: number
  readonly sentence: string
}

/** A string says why the values are refused. */
export function systemOf(
  document: ScenarioDocument,
  values: Values['parameters'],
): System | string {
  const bind = bindDocument(document, values)
  if (!bind.ok) return bind.sentence
  const { hosts, processes } = bind.bound
  const shells = processes
    .filter(({ program }) => program === SHELL_PROGRAM)
    .map(({ host }) => host)
  const own = hasOtherUsers(values) ? 1 : shells.length
  return {
    hosts: hosts.map(({ name }) => name),
    terminals: shells.slice(0, own),
    occupied: shells.slice(own),
    givenName: renaming(NO_NAMES, namesIn({ names: document.names ?? '', ...values })),
  }
}

export const terminalOf = (action: Intervention): string | undefined =>
  isTyped(action) ? action.target : action.typedOn

export const timeText = (ns: number): string => formatTime(ns).replace(/[a-z]+$/, ' $&')

/** What follows an action's time and terminal, such as `ls`, `crash F1` or `slow P2=10`. */
export function lineOf(action: Intervention): string {
  if (isTyped(action)) return action.text ?? ''
  if (action.typedOn) return faultLine(action)
  return `${action.action} ${action.target}${action.amount === undefined ? '' : `=${action.amount}`}`
}

const withoutComment = (text: string): string => text.replace(/\s#.*/, '').trim()

/** Text that has been through a word processor or a web page may have other kinds of space. */
const withPlainSpaces = (text: string): string => text.replace(/[^\S\t]/g, ' ')

function machinesNeededBy({ action, target }: Intervention): string[] {
  if (actsOn(action, 'machine', 'machines')) return machinesIn(target)
  return actsOn(action, 'disk', 'process') ? target.split(/[./]/, 1) : []
}

/** Reads `TIME:ACTION:TARGET`, as links and the command line have it. */
function readExactly(text: string, system: System): Intervention | string {
  const parsed = parseIntervention(text)
  if (!parsed.ok) return parsed.sentence
  const target = renameInIdentity(parsed.intervention.target, system.givenName)
  const intervention = { ...parsed.intervention, target }
  const { action } = intervention
  if (action === 'call' || ACTION_TABLE[action].needsProtocol)
    return `this system does not have the action “${action}”`
  const unknown = machinesNeededBy(intervention).find((name) => !system.hosts.includes(name))
  if (unknown) return `there is no machine “${unknown}”; the machines are ${system.hosts.join(' ')}`
  return terminalProblem(terminalOf(intervention), system) ?? intervention
}

function terminalProblem(host: string | undefined, { terminals, occupied }: System): string | null {
  if (host === undefined || terminals.includes(host)) return null
  return occupied.includes(host)
    ? typingRefusal(host)
    : `there is no terminal on ${quoteValue(host)}; type on ${either(terminals)}`
}

/** Without a terminal, the line is a fault that nobody types. A string says what is wrong. */
export function readLine(
  time: number,
  terminal: string | undefined,
  written: string,
  system: System,
): Intervention | string {
  const text = trimmedLine(withPlainSpaces(written))
  const fault = typedFault(text.replace(/\w+/g, system.givenName), terminal ?? '', system.hosts)
  if (terminal === undefined) {
    if (fault && typeof fault !== 'string')
      return { time, action: fault.action, target: fault.target }
    const [, verb = '', target = ''] = /^([^\s:]*)[\s:]*(.*)$/.exec(withoutComment(text)) ?? []
    const read = readExactly(`${time}ns:${verb}:${target}`, system)
    return typeof read === 'string' ? (fault ?? read) : read
  }
  const problem = terminalProblem(terminal, system) ?? lineProblem(text)
  if (problem !== null) return problem
  if (typeof fault === 'string') return fault
  return { time, ...(fault ?? { action: 'type', target: terminal, text }) }
}

const TIME_FIRST = /^\s*([\d.][\d.,]*(?:\s*[nuµμm]?s)?)(?:[\s:]+|$)([^\s:]*)[\s:]?(.*)$/i

function readAction(line: string, system: System): Intervention | string {
  if (parseIntervention(line.trimStart()).ok) return readExactly(line.trimStart(), system)
  const [, when, word = '', rest = ''] = TIME_FIRST.exec(withPlainSpaces(line)) ?? []
  if (when === undefined || word === '')
    return `write a time, a workstation and a command, such as “200 ms ${system.terminals[0]} ls”`
  const time = readTime(when, 'The time')
  if (typeof time === 'string') return time
  const host = spelledAs(system.givenName(word), system.hosts)
  const isFault =
    !system.hosts.includes(host) &&
    (spelledAs(word, Object.keys(ACTION_TABLE)) in ACTION_TABLE ||
      typedFault(word, '', []) !== null)
  return isFault
    ? readLine(time, undefined, `${word} ${rest}`, system)
    : readLine(time, host, rest, system)
}

/** The rare action that would be read as another, such as a fault between two events of one instant, has its exact form. */
function actionText(action: Intervention, system: System): string {
  const plain = [timeText(action.time), terminalOf(action), lineOf(action)]
    .filter(Boolean)
    .join(' ')
  const [read, exact] = [readAction(plain, system), formatIntervention(action)]
  return typeof read !== 'string' && formatIntervention(read) === exact ? plain : exact
}

export function sessionText(document: ScenarioDocument, inputs: RunInputs): string {
  const usual = defaultInputs(document)
  const system = systemOf(document, inputs.parameters)
  const values = Object.entries({
    ...differingValues(document, inputs, usual),
    ...(inputs.seed !== usual.seed && { seed: inputs.seed }),
  })
  const lines = inputs.interventions
    .filter((action) => !isOpeningLine(action))
    .map((action) =>
      typeof system === 'string' ? formatIntervention(action) : actionText(action, system),
    )
  return [['set', ...values.map((pair) => pair.join('='))].join(' '), ...lines, ''].join('\n')
}

const SET = /^\s*set(\s|$)/i

function readValues(document: ScenarioDocument, line: string): Values | string {
  const parameters: Record<string, ParameterValue> = {}
  let { seed } = defaultInputs(document)
  const assignments = withoutComment(line)
    .replace(SET, '')
    .replace(/\s*([=,])\s*/g, '$1')
  for (const assignment of assignments.match(/\S+/g) ?? []) {
    const read = readAssignment('“set”', assignment, document)
    if (typeof read === 'string') return read
    const [key, value] = read
    if (key.toLowerCase() !== 'seed') parameters[key] = value
    else if (typeof value === 'number' && Number.isSafeInteger(value) && value >= 0) seed = value
    else return `the seed is a whole number, not “${value}”`
  }
  return { parameters, seed }
}

/** Without a `set` line, the session has the `present` values. The actions are in the order of their lines. */
export function readSession(
  document: ScenarioDocument,
  present: Values,
  text: string,
): Session | TextProblem {
  const lines = text
    .split(/\r\n|[\r\n]/)
    .map((written, i) => ({ written, line: i + 1 }))
    .filter(({ written }) => !/^\s*(#|$)/.test(written))
  const problem = (line: number, words: string): TextProblem => ({
    line,
    sentence: `Line ${line}: ${asSentence(words)}`,
  })
  const [set, second] = lines.filter(({ written }) => SET.test(written))
  if (second) return problem(second.line, 'all values belong on one “set” line')
  const values = set ? readValues(document, set.written) : present
  if (typeof values === 'string') return problem(set?.line ?? 1, values)
  const system = systemOf(document, values.parameters)
  if (typeof system === 'string') return problem(set?.line ?? 1, system)
  const actions: Intervention[] = []
  for (const { written, line } of lines.filter((each) => each !== set)) {
    const action = readAction(written, system)
    if (typeof action === 'string') return problem(line, action)
    actions.push(action)
  }
  return { parameters: values.parameters, seed: values.seed, system, actions }
}
