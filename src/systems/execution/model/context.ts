/** A program's execution environment, as a block of words. The host fills in any word that is 0 from its own. */
import { logicalHostOf, type Pid } from '../../../simulation/kernel/api.ts'

export interface Context {
  readonly names: Pid
  readonly terminal: Pid
  /** File handle of standard input. */
  readonly input: number
  readonly user: number
}
export const CONTEXT_BYTES = 16
export const CONTEXT_PARTS = ['names', 'terminal', 'files', 'user'] as const

export function writeContext(bytes: Uint8Array, context: Context, leftBehind: string): void {
  const { names, terminal, input, user } = context
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  const words = [names, terminal, input, user]
  for (const [i, word] of words.entries())
    view.setUint32(4 * i, leftBehind === CONTEXT_PARTS[i] ? 0 : word)
}

export function readContext(bytes: Uint8Array, hostDefaults: Context): Context {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  const word = (i: number) => view.getUint32(4 * i)
  return {
    names: (word(0) || hostDefaults.names) as Pid,
    terminal: (word(1) || hostDefaults.terminal) as Pid,
    input: word(2) || hostDefaults.input,
    user: word(3) || hostDefaults.user,
  }
}

/** Users are numbered from 1, in the order of their name servers. */
export function userOf(self: Pid, homes: readonly Pid[]): number {
  return homes.findIndex((each) => logicalHostOf(each) === logicalHostOf(self)) + 1
}

/** File names that every user has. */
export const Name = { rates: 1, input: 2, report: 3 } as const
export function fileOf(user: number, name: number): number {
  return user * 10 + name
}
