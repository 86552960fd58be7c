/** What can be written at a place in a scenario's text. */
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import { applicableParameters } from '../../scenario/document/by-hand.ts'
import type { Parameter, ScenarioDocument } from '../../scenario/document/document.ts'
import {
  DIRECTIONS,
  FAULT_EXAMPLES,
  FAULTS,
  type FaultName,
  faultNamed,
  faultWord,
  HEADINGS,
} from '../../scenario/text/keywords.ts'
import { TIME_UNIT } from '../../scenario/text/line-reader.ts'
import { parseText } from '../../scenario/text/parse.ts'
import type { ParsedText } from '../../scenario/text/parsed-text.ts'
import { ACTION_TABLE, actsOn } from '../../simulation/trace/actions.ts'
import { offersOf, usualCall, waitsForRelease } from '../../simulation/trace/calls.ts'
import { TextMemory } from './memory.ts'
import { eventsAfter, messagesAfter, messageWords, type Occurring } from './phrases.ts'
import type { Placer } from './placer.ts'
import { planStep } from './plan.ts'
import { placeText, type ResolveOptions } from './resolve.ts'
import { machineNamed, type System } from './system.ts'
import { sandboxValues, withAssignments } from './values.ts'

export interface Completion {
  readonly label: string
  readonly detail?: string | undefined
  /** The line needs more after it, so the editor completes again. A word has its space in `label`. */
  readonly goesOn?: boolean
}

export interface Completions {
  /** The offset from which an option replaces the text. The options are not filtered by what stands there. */
  readonly from: number
  readonly options: readonly Completion[]
}

export interface CompleteOptions extends Pick<ResolveOptions, 'memory' | 'beforeRun'> {
  /** The lessons that have a Sandbox. */
  readonly systems?: readonly Pick<ScenarioDocument, 'id' | 'title'>[]
}

/** Heartbeats would make the list endless. */
const OCCURRING_MAX = 80

const OTHER_WORDS: Readonly<Record<string, string>> = {
  title: 'name the scenario',
  system: 'choose the system',
  set: 'change values',
  compare: 'draw a second run with other values',
  time: 'choose the direction of the saved figure',
  caption: 'tell students about the line above',
  meanwhile: 'start with the line above',
  wait: 'wait for an event, or for some time',
  release: 'end a hold',
}

function valuesOf(parameter: Parameter): Completion[] {
  if (parameter.kind === 'choice')
    return parameter.values.map(({ value, label }) => ({ label: value, detail: label }))
  const { min, max, default: usual, unit } = parameter
  return [...new Set([min, usual, max])].map((value) => ({ label: `${value}`, detail: unit }))
}

/** `typed` is the line after its first word, and `set` has the values from which a `compare` line counts. */
function assignments(document: ScenarioDocument, set: string, typed: string): Completion[] {
  const usual = sandboxValues(document)
  const earlier = typed.replace(/\S*$/, '')
  return applicableParameters(document, usual.parameters)
    .filter(({ key }) => key !== 'byHand' && !` ${earlier}`.includes(` ${key}=`))
    .flatMap((parameter) =>
      valuesOf(parameter).map(({ label, detail }) => ({
        label: `${parameter.key}=${label}`,
        detail: parameter.kind === 'choice' ? `${parameter.label}: ${detail}` : parameter.label,
      })),
    )
    .filter(({ label }) => {
      const values = withAssignments(document, usual, `${set} ${earlier} ${label}`)
      return typeof values !== 'string' && bindDocument(document, values.parameters).ok
    })
}

function isPlanned(system: System, line: string): boolean {
  const [step] = parseText(line).steps
  return step !== undefined && typeof planStep(system, step, false) !== 'string'
}

/** What follows the target in a fault's example, such as ` by 10 ms`. */
const amountOf = (action: FaultName): string =>
  / (?:by|for|at|block|to(?= \d)) .*/.exec(FAULT_EXAMPLES[action])?.[0] ?? ''

function targetsOf(system: System, action: FaultName): string[] {
  const names = system.machines.map(({ name }) => name)
  if (actsOn(action, 'message')) return ['REPLY']
  if (actsOn(action, 'network')) return system.networks.map((name) => `the ${name}`)
  if (actsOn(action, 'disk')) return system.machines.flatMap(({ disks }) => disks)
  if (actsOn(action, 'process')) return Object.keys(system.setup.programs ?? {})
  if (!actsOn(action, 'link')) return names
  return names.flatMap((from) => names.flatMap((to) => (to === from ? [] : `${from} to ${to}`)))
}

/** Whether the resolver accepts the line after the headings alone. */
type Accepts = (line: string) => Promise<boolean>

/** The endings that the system accepts after a fault's word. Only the runner knows which faults it has. */
async function* endingsOf(
  system: System,
  action: FaultName,
  accepts: Accepts,
): AsyncGenerator<string> {
  for (const words of targetsOf(system, action).map((target) => target + amountOf(action)))
    if (await accepts(`${faultWord(action)} ${words}`)) yield words
}

function operationsOf({ system, runs }: Placer, machine: string): Completion[] {
  const commands = (runs.document.sessionCommands ?? [])
    .filter(({ when }) => !when)
    .map(({ label, text }) => ({
      label: text.replaceAll('{n}', '1'),
      detail: label,
    }))
  const calls = offersOf(system.setup.offers, machine).flatMap((offer) => {
    const [first, ...rest] = offer.args
    const variants = first?.choices?.map((usual) => ({
      ...offer,
      args: [{ ...first, usual }, ...rest],
    }))
    const labels = new Set([offer, ...(variants ?? [])].map(usualCall))
    return [...labels].map((label) => ({ label, detail: offer.label }))
  })
  return [...calls, ...commands].filter(({ label }) => isPlanned(system, `${machine} ${label}`))
}

async function firstWords(
  placer: Placer,
  parsed: ParsedText,
  isFirst: boolean,
  accepts: Accepts,
): Promise<Completion[]> {
  const { system } = placer
  const machines = system.machines.filter(({ name }) => operationsOf(placer, name)[0])
  const others = Object.entries(OTHER_WORDS).filter(([word]) =>
    isFirst ? !HEADINGS.some((each) => each === word && parsed[each]) : word === 'release',
  )
  const faults: FaultName[] = []
  for (const action of FAULTS)
    if (!(await endingsOf(system, action, accepts).next()).done) faults.push(action)
  return [
    ...machines.map(({ name, shown }) => [name, shown === name ? 'machine' : shown]),
    ...faults.map((action) => [faultWord(action), ACTION_TABLE[action].words]),
    ...others,
  ].map(([word, detail]) =>
    word === 'heal' ? { label: word, detail } : { label: `${word} `, detail, goesOn: true },
  )
}

const phrasesOf = <One>({ all, phraseOf }: Occurring<One>): string[] => [
  ...new Set(all.slice(0, OCCURRING_MAX).flatMap((each) => phraseOf(each) ?? [])),
]

/** What may follow the first word of a step. */
async function afterWord(placer: Placer, word: string, accepts: Accepts): Promise<Completion[]> {
  const { system, runs } = placer
  const [machine, action] = [machineNamed(system, word), faultNamed(word)]
  const labelled = (all: readonly string[]): Completion[] => all.map((label) => ({ label }))
  if (machine) return operationsOf(placer, machine.name)
  if (action && !actsOn(action, 'message')) {
    const endings: string[] = []
    for await (const words of endingsOf(system, action, accepts)) endings.push(words)
    return labelled(endings)
  }
  if (word === 'release') {
    const held = placer
      .actions()
      .flatMap((each, i) => (each && waitsForRelease(each) && placer.lines[i]?.message) || [])
    return labelled([...new Set(held.map((each) => messageWords(each)))])
  }
  if (!action && word !== 'wait') return []
  const { model } = await runs.runOf(placer.past())
  if (action)
    return labelled(phrasesOf(messagesAfter(placer, model)).map((each) => each + amountOf(action)))
  return labelled(phrasesOf(eventsAfter(placer, model)))
}

const START = `(?:setup\\s+)?(?:meanwhile\\s+|([\\d.][\\d.,]*\\s*${TIME_UNIT})\\s+)?`
const TYPED = new RegExp(`^(\\s*${START})(?:([^\\s:]+)[\\s:]+(until\\s+)?)?(.*)$`, 'iu')

export async function completeText(
  document: ScenarioDocument,
  text: string,
  offset: number,
  { systems = [], memory = new TextMemory(), beforeRun }: CompleteOptions = {},
): Promise<Completions> {
  const parsed = parseText(text)
  const line = parsed.lines.findLast(({ from }) => from <= offset)
  const before = text.slice(line?.from, offset)
  const [, start = '', when, first, until, rest = ''] = TYPED.exec(before) ?? []
  const [word, from] = [first?.toLowerCase(), offset - rest.length]
  if (/(^|\s)#(?!\d)/.test(before)) return { from, options: [] }
  if (word === 'system')
    return { from, options: systems.map(({ id, title }) => ({ label: id, detail: title })) }
  if (word === 'time') return { from, options: DIRECTIONS.map((label) => ({ label })) }
  if (word === 'set' || word === 'compare') {
    const options = assignments(document, word === 'set' ? '' : (parsed.set?.text ?? ''), rest)
    return { from: offset - rest.replace(/.*\s/, '').length, options }
  }
  const headings = [parsed.system, parsed.set].flatMap((each) =>
    each && each.line !== line ? each.line : [],
  )
  const above = parsed.steps
    .map((each) => each.line)
    .filter(({ to }) => to < offset && to !== line?.to)
  const placed = (lines: typeof above, last = ''): ReturnType<typeof placeText> =>
    placeText(document, [...lines.map((each) => each.text), last].join('\n'), { memory, beforeRun })
  // Only messages and events depend on the lines above, which may be wrong, and take time to simulate.
  const action = faultNamed(word ?? '')
  const needsRun = word === 'wait' || word === 'release' || (action && actsOn(action, 'message'))
  const read = await (needsRun
    ? placed([...headings, ...above], when && `wait until ${when}`)
    : placed(headings))
  if (!read.ok) return { from, options: [] }
  const accepts: Accepts = async (words) => (await placed(headings, words)).ok
  if (!word)
    return {
      from,
      options: await firstWords(read.placer, parsed, start.trim() === '', accepts),
    }
  if (word === 'wait' && !until)
    return { from, options: [{ label: 'until ', goesOn: true }, { label: '20 ms' }] }
  return { from, options: await afterWord(read.placer, word, accepts) }
}
