/** Identities that a story names: whether anything in a run of its document can have them. */
import type { ScenarioDocument } from './document.ts'
import { nearest } from './nearest.ts'
import { outcomes } from './parameters.ts'
import { either, shown } from './refusal.ts'

/** What programs call the processes that they make as they run. */
export const MADE_BY_PROGRAMS: readonly string[] = ['report', 'counter', 'worker']
/** What is on no machine, beside the groups of the document; a group that a program founds has a number. */
const ON_NO_MACHINE = /^(cable|run|group\d+)$/

/** A machine or a process of the document; one that is repeated has a number behind its name. */
interface Named {
  readonly name: string
  readonly repeated: boolean
  /** A repeated process may do without: the first has none. */
  readonly first: boolean
}

/** The sentence's end that says why nothing is called so; null where something may be. `*` stands for any characters. */
export function identityProblem(document: ScenarioDocument, identity: string): string | null {
  const [sure = ''] = identity.split('*')
  const [head = ''] = sure.split('/')
  const [machine = '', process] = head.split('.').map((name) => name.replace(/#\d*$/, ''))
  const isWhole = sure === identity || head !== sure
  const hosts = document.hosts.map(({ name, count }) => ({
    name,
    repeated: count !== undefined,
    first: false,
  }))
  const isMachine = hosts.some((host) => isCalled(host, machine, isWhole || process !== undefined))
  if (!isMachine)
    return isOfTheRun(document, machine, isWhole) ? null : noMachine(document, machine)
  if (process === undefined || MADE_BY_PROGRAMS.includes(process)) return null
  const isThere = document.processes.some(
    (part) =>
      isCalled(
        { name: part.name, repeated: part.count !== undefined, first: true },
        // A thread is named after its process: `server-worker2`.
        process.startsWith(`${part.name}-`) && /\d$|-$/.test(process) ? part.name : process,
        isWhole,
      ) &&
      outcomes(document, part.host).some((host) =>
        hosts.some(
          (its) => (host === its.name && isCalled(its, machine, true)) || host === machine,
        ),
      ),
  )
  if (isThere) return null
  return `there is no process ${shown(process)} on ${machine}${elsewhere(document, process)}`
}

function elsewhere(document: ScenarioDocument, process: string): string {
  const its = document.processes.find(({ name }) => name === process)
  const names = document.processes.map(({ name }) => name)
  return its ? `; it runs on ${either(outcomes(document, its.host))}` : nearest(process, names)
}

/** Of a word that is not whole, whether a name can begin with it. */
function isCalled({ name, repeated, first }: Named, word: string, isWhole: boolean): boolean {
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
    return `${shown(word)} is a process, which is named with its machine: ${process.host}.${word}`
  const names = hosts.map(({ name, count }) => (count === undefined ? name : `${name}1`))
  return `there is no machine ${shown(word)}${nearest(word, names)}`
}
