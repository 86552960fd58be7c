/** The names that a user gives to machines, and the places in an action where a machine is named. */

import { type Intervention, isTyped, type RunInputs } from './run-inputs.ts'
import { SHELL_TOKEN } from './terminal.ts'

/** The given names, by standard name. */
export type Names = ReadonlyMap<string, string>
/** Returns any word but a renamed machine's name unchanged. */
export type Renaming = (word: string) => string

/** Reads `W1:alice,F1:north`, the value of the parameter `names`. */
export const parseNames = (value: unknown = ''): Names =>
  new Map([...String(value).matchAll(/(\w+):(\w+)/g)].map(([, one = '', name = '']) => [one, name]))

export const formatNames = (names: Names): string => [...names].map((pair) => pair.join(':')).join()

export const namesIn = ({ names }: RunInputs['parameters'] = {}): Names => parseNames(names)

/** From one set of names to another. Like the shell, it ignores case, and knows a machine by its standard name too. */
export function renaming(from: Names, to: Names): Renaming {
  const changed = new Map<string, string>()
  for (const standard of [...from.keys(), ...to.keys()]) {
    const [before, after] = [from.get(standard) ?? standard, to.get(standard) ?? standard]
    if (before === after) continue
    changed.set(before.toUpperCase(), after)
    changed.set(standard.toUpperCase(), after)
  }
  return (word) => changed.get(word.toUpperCase()) ?? word
}

export const NO_NAMES: Names = new Map()

/** For a machine, a list such as `F1,F2`, or an entity such as `W1.shell/send3@F2`. */
export const renameInIdentity = (identity: string, rename: Renaming): string =>
  identity.replace(/(?<=^|[,@])\w+(?=$|[.,@/#])/g, rename)

/** For the name of a level, such as `message:W1.shell/send3`. */
export const renameInLevel = (level: string, rename: Renaming): string =>
  level.replace(/(?<=^(?:message|frame):).*/, (entity) => renameInIdentity(entity, rename))

/** Whether a command's next word is a machine. */
function expectsMachine([command, verb, group]: readonly string[]): boolean {
  if (command === 'group') return (verb === 'join' || verb === 'leave') && group !== undefined
  return command === 'migrate'
}

/** Renames the machines that a line names, but no file or text: in `echo P1 > P1 @ P1`, only the last word. */
export function renameInLine(line: string, rename: Renaming): string {
  let words: string[] = []
  let operator = ''
  return line.replace(SHELL_TOKEN, (token) => {
    const before = operator
    operator = /^(?:@|&>|\d*[<>])/.test(token) ? token : ''
    if (operator || token.startsWith('#')) return token
    if (/^[|;&]/.test(token)) {
      words = []
      return token
    }
    const word = token.replace(/["'\\]/g, '')
    const isMachine = before ? before === '@' : expectsMachine(words)
    if (!before && (words.length > 0 || token !== 'time')) words.push(word)
    return isMachine ? token.replace(word, rename) : token
  })
}

export function renameInAction(action: Intervention, rename: Renaming): Intervention {
  const { target, text, typedOn } = action
  return {
    ...action,
    target: renameInIdentity(target, rename),
    ...(isTyped(action) && text && { text: renameInLine(text, rename) }),
    ...(typedOn && { typedOn: rename(typedOn) }),
  }
}
