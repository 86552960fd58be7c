/** run(scenario@revision, parameters, seed, interventions) → trace: the arguments, which a link writes down. */
import type { ActionName } from './outcomes.ts'

export type ParameterValue = string | number | boolean

/** `TIME:ACTION:TARGET`. Acts after all events of its time, or after `cut` of them where a cut inside one instant is asked. */
export interface Intervention {
  /** ns */
  readonly time: number
  /** Events of that instant already past; absent: after all of them. */
  readonly cut?: number
  readonly action: ActionName
  /** Identity of what it acts on; a frame target means the first matching frame on the wire at or after the time; `@F2` at one tap. */
  readonly target: string
  /** us for delay, percent for slow, ppm for drift, metre for cut; absent where the action has no amount. */
  readonly amount?: number
  /** The line for `type`, or the operation and its arguments for `call`. */
  readonly text?: string
  /** The host on whose terminal a fault was typed. */
  readonly typedOn?: string
}

/** As a summary names an intervention that found nothing to act on. */
export function interventionName({ time, action, target, text }: Intervention): string {
  return `${time}ns:${action}:${target}${action === 'call' ? `:${text}` : ''}`
}

/** An intervention's entity is named like `crash@3`, which stands for the third of the run's list. */
export const interventionIndex = (localName: string): number => Number(localName.split('@')[1]) - 1

export interface RunInputs {
  readonly scenario: string
  readonly revision: number
  readonly parameters: Readonly<Record<string, ParameterValue>>
  readonly seed: number
  readonly interventions: readonly Intervention[]
  /** The run is not ended by its scenario's time limit before this instant. It changes no earlier record. */
  readonly horizonNs?: number
}

/** The target of `isolate`, and the `isolated` record, list machines with commas between them. */
export const machinesIn = (list: string): string[] => list.split(',')

/** The target of `disconnect` and `reconnect`: `A,B` is both directions, and `A@B` is the messages from A to B. */
export function linkOf(target: string): { from: string; to: string; isOneWay: boolean } {
  const [from = '', to = ''] = target.split(/[,@]/)
  return { from, to, isOneWay: target.includes('@') }
}

/** The unit of a drift is one part per million. */
export const PPM = 1e6

export const isTyped = ({ action }: Pick<Intervention, 'action'>): boolean => action === 'type'

/** A line for the shell, or a typed fault. */
export const isFromTerminal = (what: Intervention): boolean =>
  isTyped(what) || what.typedOn !== undefined

/** A scenario that types its own commands stops its script, faults included, at the user's first line. */
export function scriptEnd(own: readonly Intervention[], users: readonly Intervention[]): number {
  return Math.min(
    ...(own.some(isTyped) ? users : []).filter(isFromTerminal).map(({ time }) => time),
  )
}

/** A fault, followed by its repair if it has one. */
export type Episode = readonly Intervention[]

export const withFault = (inputs: RunInputs, fault: Intervention): RunInputs => ({
  ...inputs,
  interventions: [...inputs.interventions, fault].sort((a, b) => a.time - b.time),
})

/** A scenario types its own commands until the user's first line, so an empty shell sandbox begins with an empty line. */
export const isOpeningLine = (line: Intervention): boolean =>
  isTyped(line) && line.time === 0 && line.text === ''
