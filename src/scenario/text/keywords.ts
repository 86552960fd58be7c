/** The words with which a line of a scenario's text can begin. */
import { ACTION_TABLE, actsOn } from '../../simulation/trace/actions.ts'
import type { ActionName } from '../../simulation/trace/outcomes.ts'
import type { RunSetup } from '../../simulation/trace/setup.ts'

export type FaultName = Exclude<ActionName, 'type' | 'call'>

/** For each fault, a line in its menu's word. A line may also begin with the fault's name in links. */
export const FAULT_EXAMPLES: Readonly<Record<FaultName, string>> = {
  lose: 'drop REPLY',
  corrupt: 'corrupt REPLY',
  delay: 'delay REPLY by 10 ms',
  duplicate: 'duplicate REPLY',
  hold: 'hold REPLY',
  stall: 'stall REPLY for 10 ms',
  'crash-before': 'crash-before REPLY',
  crash: 'crash S',
  reboot: 'restart S',
  halt: 'halt S',
  slow: 'slow S to 10 %',
  pause: 'pause S for 10 ms',
  isolate: 'isolate S',
  cut: 'cut the cable at 250 m',
  heal: 'heal',
  disconnect: 'break A to B',
  reconnect: 'repair A to B',
  drift: 'drift S by -10 %',
  jump: 'jump S by 50 ms',
  fire: 'timeout S',
  destroy: 'kill S.server',
  pin: 'backoff S to 0 slots',
  decay: 'decay S block 3',
  wreck: 'fail S',
  replace: 'replace S',
  tear: 'tear S',
  interrupt: 'interrupt S',
}

export const FAULTS = Object.keys(FAULT_EXAMPLES) as FaultName[]

export const faultWord = (action: FaultName): string => FAULT_EXAMPLES[action].replace(/ .*/, '')

const FAULTS_BY_WORD = new Map<string, FaultName>([
  ['partition', 'isolate'],
  ...FAULTS.flatMap((action) => [[action, action] as const, [faultWord(action), action] as const]),
])

export const faultNamed = (word: string): FaultName | undefined =>
  FAULTS_BY_WORD.get(word.toLowerCase())

/** It needs no run. A test compares it with what the runners accept. */
export function hasFault({ protocol, hosts, programs = {} }: RunSetup, action: FaultName): boolean {
  if (ACTION_TABLE[action].needsProtocol) return !!protocol
  if (actsOn(action, 'disk')) return !protocol && hosts.some(({ disks }) => disks?.length)
  if (action === 'destroy') return !protocol && Object.keys(programs).length > 0
  if (protocol) return action !== 'slow' && action !== 'pin'
  return !['slow', 'pause', 'halt'].includes(action) || hosts.some(({ station }) => !station)
}

/** What is wrong with a refused line that says when it acts, such as `crash C after YES`. */
export function orderProblem(line: string): string | undefined {
  const [, word] = /(?:^|\s)(after|before(?!\s+it\s+sends)|when|once)\s+\S/i.exec(line) ?? []
  return (
    word &&
    `instead of “${word}”, put a wait on the line above, as in “wait until S sends REPLY” or “wait 20 ms”`
  )
}

export const HEADINGS = ['title', 'system', 'set', 'compare', 'time'] as const

/** What may follow the word `time`. */
export const DIRECTIONS = ['down', 'right'] as const

export const KEYWORDS: readonly string[] = [
  ...HEADINGS,
  ...['caption', 'hide', 'setup', 'meanwhile', 'wait', 'release'],
  ...FAULTS.map(faultWord),
]

/** Later ones are written as `the 11th`. */
export const ORDINALS: readonly string[] =
  'first second third fourth fifth sixth seventh eighth ninth tenth'.split(' ')
