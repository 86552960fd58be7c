/** The parameter `names`: which names a user may give to the machines of a scenario that has the field `names`. */

import {
  formatNames,
  type Names,
  NO_NAMES,
  parseNames,
  renameInIdentity,
  renaming,
} from '../../simulation/trace/machine-names.ts'
import type { ScenarioDocument } from './document.ts'
import { either, quoteValue, Refusal } from './refusal.ts'

export const NAME_LENGTH_MAX = 8

/**
 * The shell's commands and their keywords, the faults, and the words that stand beside machines in an action. Stored
 * names must stay valid, so a word cannot be added after a release.
 */
const KEYWORDS =
  `abort all begin cable call cat cc cd clear commit corrupt cp crash cut date decay delay destroy diff drift
  echo ether false fg find fire fmt grep group halt head heal help history hold hostname isolate jobs join jump kill leave lose lpr
  ls make members migrate mkdir mv pause pin primes ps pwd reboot release replace resume rm rmdir run seed send seq set sleep slow stall
  sort tail tear tee time top tostring touch tr true type uname uniq uptime valueof wait wc where whoami wreck`.split(
    /\s+/,
  )

/** Every machine that some values of the parameters would give. */
function standardNames({ hosts, switches }: ScenarioDocument): string[] {
  return hosts.flatMap(({ name, count }) => {
    if (count === undefined) return [name]
    const counter = typeof count === 'object' && switches.find(({ key }) => key === count.switch)
    const length = counter && counter.kind === 'number' ? counter.max : Number(count)
    return Array.from({ length }, (_, i) => `${name}${i + 1}`)
  })
}

/** Why a machine cannot have this name beside the others, as a clause; null if it can. */
export function nameProblem(
  document: ScenarioDocument,
  name: string,
  others: Names,
): string | null {
  const lower = name.toLowerCase()
  const is = (word: string): boolean => word.toLowerCase() === lower
  const quoted = `“${name.slice(0, 40)}”`
  if (!/^[a-z\d]+$/i.test(name))
    return `a name has only the letters A to Z and digits, unlike ${quoted}`
  if (name.length > NAME_LENGTH_MAX)
    return `a name has at most ${NAME_LENGTH_MAX} characters, and ${quoted} has ${name.length}`
  if (/^\d/.test(name)) return `${quoted} could be mistaken for a number; begin with a letter`
  const stem = lower.replace(/\d+$/, '')
  if (document.hosts.some((host) => host.name.toLowerCase() === stem))
    return `${quoted} could be mistaken for a machine’s standard name`
  if (/^t\d+$/.test(lower)) return `${quoted} could be mistaken for a transaction`
  if (
    ['files', ...(document.groups ?? []).map((each) => each.name)].some(is) ||
    /^(group|job)\d/.test(lower)
  )
    return `${quoted} could be mistaken for a process group`
  if (document.networks?.some((each) => is(each.name))) return `${quoted} is a network’s name`
  if (['others', 'ethernet'].includes(lower))
    return `${quoted} is the name of a row in the Timeline`
  if (KEYWORDS.includes(lower)) return `${quoted} could be mistaken for a word of a command`
  const [owner] = [...others].find(([, taken]) => is(taken)) ?? []
  return owner ? `${owner} is already called “${others.get(owner)}”` : null
}

/** Validates the value, and puts it in the machines' order, so that one set of names is one value. */
export function acceptNames(document: ScenarioDocument, value: unknown, place: string): string {
  const refuse = (problem: string): Refusal => new Refusal(place, problem)
  const machines = standardNames(document)
  const names = new Map<string, string>()
  for (const item of String(value).split(',').filter(Boolean)) {
    const [, word, name] = /^\s*([^:]+):(.+?)\s*$/.exec(item) ?? []
    if (!word || !name)
      throw refuse(`names takes pairs such as W1:alice,F1:north, not ${quoteValue(item)}`)
    const machine = machines.find((each) => each.toLowerCase() === word.toLowerCase())
    if (!machine) {
      const kinds = document.hosts.map((each) => (each.count ? `${each.name}1` : each.name))
      throw refuse(
        `there is no machine ${quoteValue(word)} to name; write one such as ${either(kinds)}`,
      )
    }
    if (names.has(machine)) throw refuse(`names lists ${machine} twice`)
    const problem = nameProblem(document, name, names)
    if (problem) throw refuse(problem)
    names.set(machine, name)
  }
  return formatNames(
    new Map([...names].sort(([a], [b]) => machines.indexOf(a) - machines.indexOf(b))),
  )
}

/** An identifier with standard names in place of those that the document or one of its runs gives. */
export function standardIdentity({ names, runs = [] }: ScenarioDocument, identity: string): string {
  if (names === undefined) return identity
  return [names, ...runs.map(({ overrides }) => overrides?.names)].reduce<string>(
    (text, value) => renameInIdentity(text, renaming(parseNames(value), NO_NAMES)),
    identity,
  )
}
