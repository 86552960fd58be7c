/** The simulated users of a shell: where they sit, which commands are theirs, and their invented workload. */

import { NS_PER_SECOND } from '../../base/time-units.ts'
import type { RunInputs } from './run-inputs.ts'
import { TYPED_LINES_MAX } from './terminal.ts'

/** How long they work, for each value of the parameter `otherUsers` that has them. */
const WORKING_SECONDS = new Map<unknown, number>([
  ['on', 180],
  ['brief', 20],
])

/** 0 without other users. */
export const workingNs = ({ otherUsers }: RunInputs['parameters']): number =>
  (WORKING_SECONDS.get(otherUsers) ?? 0) * NS_PER_SECOND

export const hasOtherUsers = (parameters: RunInputs['parameters']): boolean =>
  workingNs(parameters) > 0

/** The real user's commands are numbered from 1, as if nobody else were there. */
export const FIRST_SIMULATED_COMMAND = TYPED_LINES_MAX + 1

export const isSimulatedCommand = (command: number): boolean => command >= FIRST_SIMULATED_COMMAND

export const typingRefusal = (host: string): string =>
  `A simulated user is working at ${host}, so you cannot type there. Use the first workstation, or turn the other users off.`

export const SHARED_FILE = '/tmp/log'
export const SOURCE_FILES = ['main.c', 'parse.c', 'scan.c', 'eval.c', 'util.c']

export const homeOf = (host: string): string => `/${host.toLowerCase()}`

/** The line that gives a user a copy of the project. It may be repeated after a failure. */
export const copyingLine = (home: string): string =>
  `mkdir -p ${home} && cp *.c *.h Makefile ${home} && cd ${home}`

export type TaskKind =
  'setup' | 'save' | 'append' | 'read' | 'edit' | 'build' | 'pipeline' | 'long job' | 'print'

export interface Task {
  readonly kind: TaskKind
  /** Its share of the tasks that a user draws. */
  readonly percent: number
  /** One of them is drawn. FILE stands for a source file, and MARK for a word that no other line has. */
  readonly lines: readonly string[]
}

/** The mix is invented. It is heavy, because users who seldom build hardly ever meet in the pool. */
export const TASKS: readonly Task[] = [
  { kind: 'save', percent: 18, lines: ['echo draft MARK > note'] },
  { kind: 'append', percent: 10, lines: [`echo MARK >> ${SHARED_FILE}`] },
  { kind: 'read', percent: 13, lines: ['cat FILE', 'ls', 'grep int *.c'] },
  { kind: 'edit', percent: 14, lines: ['echo // >> FILE && make'] },
  { kind: 'build', percent: 27, lines: ['make -B'] },
  { kind: 'pipeline', percent: 5, lines: ['cat FILE | sort | wc'] },
  { kind: 'long job', percent: 9, lines: ['primes 100000 @ *'] },
  { kind: 'print', percent: 4, lines: ['lpr FILE'] },
]

/** Undefined for a line that no simulated user would type. */
export function taskKindOf(line: string): TaskKind | undefined {
  if (/^(mkdir -p \S+ && cp .* && )?cd \S+$/.test(line)) return 'setup'
  const form = line.replace(/\b\w+\.c\b/, 'FILE').replace(/\b\w+-\d+\b/, 'MARK')
  return TASKS.find(({ lines }) => lines.includes(form))?.kind
}
