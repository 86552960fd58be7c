/** A user's own reads and writes, which name the replicas to ask first. */
import type { Operations, Pid, Step } from '../../../../simulation/kernel/api.ts'
import type { Call, OfferedArgument } from '../../../../simulation/trace/calls.ts'
import type { Fate } from '../../../../simulation/trace/work.ts'
import { type Reading, readFile } from './reader.ts'
import { mustAnswer, mustStore, writeFile } from './writer.ts'

interface Client extends Reading {
  readonly writer: Pid
  readonly mark: string
  /** With a number, it gives the name of a replica's machine. */
  readonly prefix: string
}

/** A preference has one decimal digit for each replica. */
const MOST_NAMED = 9

const quorumOf = (
  names: readonly string[],
  order: readonly string[],
  size: number,
): OfferedArgument[] =>
  order
    .slice(0, size)
    .map((usual, i) => ({ name: `replica ${i + 1}`, usual, choices: names, isOptional: true }))

export function copyOperations(client: Client): Operations {
  const names = client.replicas.slice(0, MOST_NAMED).map((_, i) => `${client.prefix}${i + 1}`)
  const preference = (chosen: readonly string[]): number =>
    Number(chosen.map((name) => names.indexOf(name) + 1).join(''))
  function* perform({ name, args }: Call): Step<Fate> {
    if (name === 'read') {
      const copy = yield* readFile({ ...client, preferred: preference(args) })
      return copy
        ? { state: 'done', result: copy.content || `v${copy.version}` }
        : { state: 'failed', result: 'too few replicas' }
    }
    const [value = '', ...chosen] = args
    if (/[^ -~]/.test(value)) return { state: 'failed', result: 'the value must be ASCII' }
    const outcome = yield* writeFile(client.writer, value, preference(chosen))
    return outcome === 'committed'
      ? { state: 'done', result: value }
      : { state: 'failed', result: outcome }
  }
  const readers = quorumOf(
    names,
    client.fromTheLast ? names.toReversed() : names,
    mustAnswer(client),
  )
  const writers = quorumOf(
    names,
    names,
    client.scheme === 'available-copies' ? 0 : mustStore(client),
  )
  return {
    offers: [
      { name: 'read', label: 'Read the file', args: readers },
      {
        name: 'write',
        label: 'Write the file',
        args: [{ name: 'value', usual: client.mark, isOptional: true }, ...writers],
      },
    ],
    // A client can read while its own write is slow.
    processOf: ({ name }) => name,
    start: () => perform,
  }
}
