/** Short forms for what a scenario's machines run, and for the faults that they tolerate. */
import type { ProcessSpec, Tolerance } from '../document.ts'

/** `identity` is the host and the process's name, as in `A.client`. */
export function process(
  identity: `${string}.${string}`,
  program: string,
  rest?: Omit<ProcessSpec, 'name' | 'host' | 'program'>,
): ProcessSpec {
  const [host = '', name = ''] = identity.split('.')
  return { name, host, program, ...rest }
}

/** A process that starts again when its machine reboots. */
process.restarting = (
  ...[identity, program, rest]: Parameters<typeof process>
): ReturnType<typeof process> => process(identity, program, { ...rest, restarts: true })

/** Faults that are tolerated without further limits. */
export const tolerated = (...faults: Tolerance['fault'][]): Tolerance[] =>
  faults.map((fault) => ({ fault }))
