/** Typed input and the text of a terminal, for the simulator, the command line and the page. */

import { Kind } from './kinds.ts'
import type { RunSetup } from './setup.ts'

/** Lines can be typed on a host that runs this program. */
export const SHELL_PROGRAM = 'command-shell'
/** A line consisting of this stands for Ctrl-C. */
export const INTERRUPT = '^C'
export const CLEAR_SCREEN = '\f'
export const LINE_LENGTH_MAX = 200
export const TYPED_LINES_MAX = 500

/** A comment, an operator or a word of a line. */
export const SHELL_TOKEN =
  /#.*|&>>?|\d*[<>]+[&|]?|&&|\|[|&]?|;+|[&@]|(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|[^ \t|&;<>"'\\])+|[^ \t]/gsu

export const JOBS_PER_LINE_MAX = 32

/** The GROUP that `ps` prints for a job. `place` counts the commands before it in its line. */
export const jobGroupNumber = (command: number, place: number): number =>
  command * JOBS_PER_LINE_MAX + place

export const runsShell = ({ programs = {} }: RunSetup): boolean =>
  Object.values(programs).some(({ program }) => program === SHELL_PROGRAM)
/** One day, ns. */
export const TYPING_TIME_MAX = 86_400e9

/** Why a line cannot be typed, or null. */
export function lineProblem(text: string): string | null {
  if (text.length > LINE_LENGTH_MAX)
    return `a typed line has at most ${LINE_LENGTH_MAX} characters, not ${text.length}`
  return /[\p{Cc}\p{Cs}]/u.test(text.replaceAll('\t', ' '))
    ? 'a typed line cannot contain line breaks or control characters'
    : null
}

/** A line without the spaces around it, such as the one that completion adds. A space after a backslash is part of a word. */
export const trimmedLine = (text: string): string => text.replace(/^\s+|(?<!\\)\s+$/g, '')

export const SCREEN_KINDS = [
  Kind.commandBegun,
  Kind.faultTyped,
  Kind.textShown,
  Kind.crash,
  Kind.reboot,
] as const

/** What a record of one of SCREEN_KINDS adds to the terminal of its host. */
export function screenText(kind: number, host: string, text: string): string {
  if (kind === Kind.crash) return `[${host} crashed]\n`
  if (kind === Kind.reboot) return `[${host} restarted]\n`
  return kind === Kind.commandBegun || kind === Kind.faultTyped ? `$ ${text}\n` : text
}

export function resolvePath(directory: string, path: string): string {
  const parts: string[] = []
  for (const part of (path.startsWith('/') ? path : `${directory}/${path}`).split('/')) {
    if (part === '..') parts.pop()
    else if (part !== '' && part !== '.') parts.push(part)
  }
  return `/${parts.join('/')}`
}

/** Hosts that a command line names, as in `F1:paper` or `@ P3`. */
export function hostsNamedIn(line: string, { hosts }: RunSetup): string[] {
  return [...line.matchAll(/(\w+):|@\s*(\w+)/g)]
    .map(([, owner, runner]) => owner ?? runner ?? '')
    .filter((word) => hosts.some(({ name }) => name === word))
}
