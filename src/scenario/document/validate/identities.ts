/** Checks that an identifier in a story can name an entity in a run of its document. */

import { nearest } from '../../../base/nearest.ts'
import type { ScenarioDocument } from '../document.ts'
import { standardIdentity } from '../names.ts'
import { outcomes } from '../parameters.ts'
import { either, quoteValue } from '../refusal.ts'

/** The names of processes that programs create at run time. */
export const DYNAMIC_PROCESS_NAMES: readonly string[] = [
  ...['report', 'counter', 'worker', 'new-worker'],
  // The user starts these in the Sandbox of group membership.
  ...['a', 'b', 'c', 'd'].flatMap((machine) =>
    [...'123456789'].map((digit) => `${machine}${digit}`),
  ),
]
/** Entities on no machine, apart from the document's groups. A group that a program creates is numbered. */
const ON_NO_MACHINE = /^(cable|run|group\d+)$/

/** A machine or process of the document. The names of a repeated one end in a number. */
interface Named {
  readonly name: string
  readonly repeated: boolean
  /** The first copy of a repeated process may have no number. */
  readonly first: boolean
}

/** Why no entity can have this name, as the end of a sentence; null if one can. `*` matches any characters. */
export function identityProblem(document: ScenarioDocument, given: string): string | null {
  const identity = standardIdentity(document, given)
  const [sure = ''] = identity.split('*')
  const [head = ''] = sure.split('/')
  const [machine = '', process] = head.split('.').map((name) => name.replace(/#\d*$/, ''))
  const isWhole = sure === identity || head !== sure
  const hosts = document.hosts.map(({ name, count }) => ({
    name,
    repeated: count !== undefined,
    first: false,
  }))
  const isMachine = hosts.some((host) =>
    matchesName(host, machine, isWhole || process !== undefined),
  )
  if (!isMachine)
    return isOfTheRun(document, machine, isWhole) ? null : noMachine(document, machine)
  if (process === undefined || DYNAMIC_PROCESS_NAMES.includes(process)) return null
  const isThere = document.processes.some(
    (part) =>
      matchesName(
        { name: part.name, repeated: part.count !== undefined, first: true },
        // A thread is named after its process: `server-worker2`, or `client-user` for operations by hand.
        process.startsWith(`${part.name}-`) && /\d$|-$|-user$/.test(process) ? part.name : process,
        isWhole,
      ) &&
      outcomes(document, part.host).some((host) =>
        hosts.some(
          (its) => (host === its.name && matchesName(its, machine, true)) || host === machine,
        ),
      ),
  )
  if (isThere) return null
  return `there is no process ${quoteValue(process)} on ${machine}${elsewhere(document, process)}`
}

function elsewhere(document: ScenarioDocument, process: string): string {
  const its = document.processes.find(({ name }) => name === process)
  const names = document.processes.map(({ name }) => name)
  return its ? `; it runs on ${either(outcomes(document, its.host))}` : nearest(process, names)
}

/** Whether `word` is the name or, unless `isWhole`, a prefix of it. */
function matchesName({ name, repeated, first }: Named, word: string, isWhole: boolean): boolean {
  if (!isWhole && name.startsWith(word)) return true
  if (word === name) return first || !repeated
  return repeated && word.startsWith(name) && /^\d+$/.test(word.slice(name.length))
}

function isOfTheRun(
  { groups = [], networks = [] }: ScenarioDocument,
  word: string,
  isWhole: boolean,
): boolean {
  if (ON_NO_MACHINE.test(word) || [...groups, ...networks].some(({ name }) => name === word))
    return true
  return (
    !isWhole &&
    ['cable', 'group', ...groups.map(({ name }) => name)].some((name) => name.startsWith(word))
  )
}

function noMachine({ hosts, processes }: ScenarioDocument, word: string): string {
  const process = processes.find(({ name }) => name === word)
  if (process && typeof process.host === 'string')
    return `${quoteValue(word)} is a process, which is named with its machine: ${process.host}.${word}`
  const names = hosts.map(({ name, count }) => (count === undefined ? name : `${name}1`))
  return `there is no machine ${quoteValue(word)}${nearest(word, names)}`
}
