/** Looks up the machines and operations that a line names. This needs no run of the lines, so every error is found first. */
import { nearest } from '../../base/nearest.ts'
import { either } from '../../scenario/document/refusal.ts'
import {
  FAULT_EXAMPLES,
  type FaultName,
  faultNamed,
  faultWord,
  KEYWORDS,
  orderProblem,
} from '../../scenario/text/keywords.ts'
import type { Act, Phrase, Step } from '../../scenario/text/parsed-text.ts'
import { spelledAs } from '../../sharing/links/assignments.ts'
import { parseIntervention } from '../../sharing/links/interventions.ts'
import { ACTION_TABLE, actsOn } from '../../simulation/trace/actions.ts'
import { offersOf, parseCall } from '../../simulation/trace/calls.ts'
import { renameInIdentity } from '../../simulation/trace/machine-names.ts'
import { MAIN_NETWORK } from '../../simulation/trace/networks.ts'
import { typingRefusal } from '../../simulation/trace/other-users.ts'
import { type Intervention, isTyped, machinesIn } from '../../simulation/trace/run-inputs.ts'
import { lineProblem } from '../../simulation/trace/terminal.ts'
import { typedFault } from '../../simulation/trace/typed-faults.ts'
import { type Machine, machineNamed, noSuchMachine, type System } from './system.ts'

/** The time of each intervention is still to be found, and for `strike` and `timeout` the target too. */
export type Plan =
  /** A heal that names machines `rejoins` only those. */
  | { readonly kind: 'act'; readonly action: Intervention; readonly rejoins?: readonly string[] }
  | { readonly kind: 'timeout'; readonly action: Intervention; readonly timer: string }
  | { readonly kind: 'strike'; readonly action: Intervention; readonly message: Phrase }
  | Extract<Act, { kind: 'release' | 'wait' | 'until' }>

class WrongLine extends Error {}

function refuse(words: string): never {
  throw new WrongLine(words)
}

const machine = (system: System, word: string): string =>
  machineNamed(system, word)?.name ?? refuse(noSuchMachine(system, word))

const namesIn = (system: System, list: string): string[] =>
  machineNamed(system, list) ? [list] : list.split(/\s+and\s+|[\s,]+/i).filter(Boolean)

const machinesOf = (system: System, list: string): string[] =>
  namesIn(system, list).map((word) => machine(system, word))

/** The machines that a `heal` line names. It has none if it names a network, or anything else. */
function rejoining(system: System, written: string): string[] {
  const list = written.replace(/^the\s+/i, '')
  const isNetwork = system.networks.includes(spelledAs(list, system.networks))
  const areMachines = namesIn(system, list).every((word) => machineNamed(system, word))
  return areMachines && !isNetwork ? machinesOf(system, list) : []
}

/** Reads one side of a partition, or both, as in `A B | C`. */
function isolated(system: System, written: string): string[] {
  const [side = [], ...others] = written
    .split(/\s*[|/]\s*|\s+from\s+/i)
    .map((each) => [...new Set(machinesOf(system, each.replace(/[{}]/g, '')))])
  const isOnOneSide = ({ name }: Machine): boolean =>
    side.includes(name) !== others[0]?.includes(name)
  if (side.length === 0 || others.length > 1 || (others[0] && !system.machines.every(isOnOneSide)))
    refuse(
      `a partition has two sides, with each machine on one; “isolate ${side.join(' ') || 'S'}” separates one side from all other machines`,
    )
  return side
}

/** Reads `S`, `S/disk 2` or `the disk of S`. */
function diskNamed(system: System, written: string): string {
  const [, owner = '', disk = ''] =
    /^([^\s./'’]*)(?:['’]s)?[\s./]*(.*)$/.exec(
      written.replace(/^(?:the )?(disk.*) (?:of|on) (.*)/i, '$2 $1'),
    ) ?? []
  const { name, disks } = machineNamed(system, owner) ?? refuse(noSuchMachine(system, owner))
  const bare = (text: string): string => text.replace(/\W/g, '').toLowerCase()
  const found = disks.filter((each) => bare(each.slice(name.length)).startsWith(bare(disk)))
  if (disks.length === 0) refuse(`${name} has no disk`)
  return (found.length === 1 && found[0]) || refuse(`name the disk: ${either(disks)}`)
}

function targetNamed(system: System, action: FaultName, written: string): string {
  if (actsOn(action, 'disk')) return diskNamed(system, written)
  if (actsOn(action, 'machines')) return isolated(system, written).join()
  if (actsOn(action, 'network')) {
    const name = written.replace(/^the\s+/i, '').replace(/^(partition|network)$/i, '')
    if (name.includes(' ')) refuse(`write it as in “${FAULT_EXAMPLES[action]}”`)
    return spelledAs(name || MAIN_NETWORK, system.networks)
  }
  if (actsOn(action, 'link')) {
    const ends = written.replace(/^(the\s+)?link\s+((from|between)\s+)?/i, '').split(/@|\s+to\s+/i)
    const names = ends.flatMap((each) => machinesOf(system, each))
    if (names.length !== 2) refuse(`a link has two ends, as in “${FAULT_EXAMPLES[action]}”`)
    return names.join(ends.length > 1 ? '@' : ',')
  }
  if (action === 'stall') return `${machine(system, written)}/*`
  if (action !== 'destroy') return machine(system, written)
  const [owner = '', ...process] = written.split(/[.\s]+/)
  const name = machine(system, owner)
  if (process.length > 0) return [name, ...process].join('.')
  return refuse(
    `name one of the processes of ${name}, as in “${FAULT_EXAMPLES.destroy}”, or write “crash ${name}”`,
  )
}

function checkTerminal({ terminals, setup }: System, host: string): void {
  const occupied = setup.otherUsers?.hosts ?? []
  if (occupied.includes(host)) refuse(typingRefusal(host))
  if (terminals.length === 0) refuse('this system has no shell')
  const own = terminals.filter((each) => !occupied.includes(each))
  if (!own.includes(host)) refuse(`there is no terminal on ${host}; type on ${either(own)}`)
}

function planCall(system: System, target: string, text: string): Intervention {
  const action = { time: 0, action: 'call', target, text } as const
  const call = parseCall(system.setup.offers, action)
  if (typeof call !== 'string') return { ...action, text: call.text }
  const [word = ''] = text.split(/\s/)
  const names = offersOf(system.setup.offers, target).map(({ name }) => name)
  const fault = faultNamed(word) ?? faultNamed(word.replace(/e?s$/, ''))
  if (names.includes(spelledAs(word, names))) return refuse(call)
  if (fault)
    refuse(`“${faultWord(fault)}” comes first in its line, as in “${FAULT_EXAMPLES[fault]}”`)
  if (word === '' && names.length > 0) refuse(`ask ${target} for ${either(names)}`)
  const near = nearest(word, names)
  return refuse(near ? `${target} has no operation “${word}”${near}` : call)
}

/** Reads `TIME:ACTION:TARGET`. */
function readExactly(system: System, text: string): Intervention {
  const parsed = parseIntervention(text)
  if (!parsed.ok) return refuse(parsed.sentence)
  const { action, typedOn } = parsed.intervention
  const target = renameInIdentity(parsed.intervention.target, system.givenName)
  const read = { ...parsed.intervention, target }
  if (ACTION_TABLE[action].needsProtocol && !system.setup.protocol)
    refuse(`only a Python protocol has the fault “${faultWord(action as FaultName)}”`)
  if (action === 'call') planCall(system, target, read.text ?? '')
  const names = system.machines.map(({ name }) => name)
  const unknown =
    actsOn(action, 'machine', 'machines') &&
    machinesIn(target).find((name) => !names.includes(name))
  if (unknown) refuse(noSuchMachine(system, unknown))
  if (isTyped(read) || typedOn) checkTerminal(system, typedOn ?? target)
  return read
}

const faultOf = (system: System, action: string, target: string, amount?: string): Intervention =>
  readExactly(system, `0ns:${action}:${target}${amount === undefined ? '' : `=${amount}`}`)

/** Takes back what a word processor does to quotes and options, and gives the terminal its own words for two faults. */
const asMeant = (line: string): string =>
  line
    .replace(
      /"[^"]*"|(?<!\w)'[^']*'|[“”„][^"“”]*[“”]|‘[^']*?’(?!\w)|(?<=\s)[–—−](?=\w)/g,
      (found) => {
        const mark = /^[“”„]/.test(found) ? '"' : found.startsWith('‘') ? "'" : undefined
        return mark ? `${mark}${found.slice(1, -1)}${mark}` : found.replace(/^[–—−]/, '-')
      },
    )
    .replace(/^(crash|reboot|restart|partition|isolate|heal)(?!\S)/i, (word) =>
      word.toLowerCase().replace('restart', 'reboot').replace('isolate', 'partition'),
    )

function planOperation(
  system: System,
  act: Extract<Act, { kind: 'operation' }>,
  isAsTyped: boolean,
): Intervention {
  // The picture may call a machine “Client 1”.
  const [, second = '', after = ''] = /^([^\s:]*)[\s:]*(.*)$/.exec(act.text) ?? []
  const [long, short] = [`${act.machine} ${second}`, act.machine].map((each) =>
    machineNamed(system, each),
  )
  const { name } = long ?? short ?? refuse(noSuchMachine(system, act.machine, KEYWORDS))
  const written = long ? after : act.text
  if (system.terminals.length === 0) return planCall(system, name, written)
  const text = isAsTyped ? written : asMeant(written)
  checkTerminal(system, name)
  const hosts = system.machines.map((each) => each.name)
  const fault = lineProblem(text) ?? typedFault(text.replace(/\w+/g, system.givenName), name, hosts)
  if (typeof fault === 'string') return refuse(fault)
  return { time: 0, ...(fault ?? { action: 'type', target: name, text }) }
}

/** Whether the words are a frame's name in links, such as `A.client/send1`, and not a label. */
function isIdentity(system: System, words: string): boolean {
  const [, owner] = /^([\w-]+)[./][\w.#/*@-]+$/.exec(words) ?? []
  return (
    /^\S*\*\S*$/.test(words) || (owner !== undefined && machineNamed(system, owner) !== undefined)
  )
}

function planOf(system: System, { act }: Step, isAsTyped: boolean): Plan {
  if (act.kind === 'exact') return { kind: 'act', action: readExactly(system, act.text) }
  if (act.kind === 'operation')
    return { kind: 'act', action: planOperation(system, act, isAsTyped) }
  if (act.kind === 'strike') {
    const { action, message, amount } = act
    if (isIdentity(system, message.whole))
      return { kind: 'act', action: faultOf(system, action, message.whole, amount) }
    return { kind: 'strike', action: faultOf(system, action, 'any/*', amount), message }
  }
  if (act.kind !== 'fault') return act
  const rejoins = act.action === 'heal' ? rejoining(system, act.target) : []
  if (rejoins[0])
    return { kind: 'act', action: faultOf(system, 'heal', rejoins[0], act.amount), rejoins }
  if (act.action !== 'fire') {
    const target = targetNamed(system, act.action as FaultName, act.target)
    return { kind: 'act', action: faultOf(system, act.action, target, act.amount) }
  }
  const [owner = '', ...timer] = machineNamed(system, act.target)
    ? [act.target]
    : act.target.split(/[\s/]+/)
  const action = faultOf(system, 'fire', machine(system, owner), act.amount)
  return { kind: 'timeout', action, timer: timer.join('/') }
}

/** `isAsTyped` passes a shell's line on unchanged, as a text without a `system` line needs. A string says what is wrong. */
export function planStep(system: System, step: Step, isAsTyped: boolean): Plan | string {
  try {
    return planOf(system, step, isAsTyped)
  } catch (error) {
    if (!(error instanceof WrongLine)) throw error
    // In a shell's line, such a word is the user's data.
    const isTypedLine =
      step.act.kind === 'operation' &&
      system.terminals.length > 0 &&
      machineNamed(system, step.act.machine)
    return (!isTypedLine && orderProblem(step.line.text)) || error.message
  }
}
