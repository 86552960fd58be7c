/** The five phases of the Andrew benchmark, on a generated source tree. */
import { Compute, Delay, Emit, type Step, sleepUntil } from '../../../simulation/kernel/api.ts'
import { FileError } from '../../files/model/file-client.ts'
import type { BENCHMARK_PHASES } from '../records.ts'
import { readFile, recordCall, writeFile } from './application.ts'
import type { DirectoryClient } from './connection.ts'
import { combine, digestOf, generateContents } from './contents.ts'

const DIRECTORIES = ['d0', 'd1', 'd2']
const HEADERS = Array.from({ length: 12 }, (_, i) => `/src/${i}.h`)
/** Fitted: 380 s of computing for 200 KB of source on a Sun-3. */
const COMPILE_NS_PER_BYTE = 1_900_000
const ATTEMPTS = 10
const RETRY_NS = 10e9

export function sourceTree(files: number, homes: number): [string, Uint8Array | null][] {
  if (files === 0) return []
  const sources = Array.from({ length: files }, (_, i) => `/src/${i}.c`)
  return [
    ['/notes', generateContents(-1, 6000)],
    ['/src', null],
    ...HEADERS.map((path, i): [string, Uint8Array] => [path, generateContents(1000 + i, 400)]),
    ...sources.map((path, i): [string, Uint8Array] => [
      path,
      generateContents(i, 500 + ((i * 1777) % 4800)),
    ]),
    ...Array.from({ length: homes }, (_, i): [string, null] => [`/w${i + 1}`, null]),
  ]
}

export interface BenchmarkOptions {
  readonly home: string
  readonly files: number
  readonly isWarm: boolean
  readonly startSeconds: number
  /** The workstation's processor time for one file call. */
  readonly callNs: number
}

export function* benchmark(
  client: DirectoryClient,
  { home, files, isWarm, startSeconds, callNs }: BenchmarkOptions,
): Step {
  function* call<T>(path: string, operation: () => Step<T>): Step<T> {
    for (let n = 1; ; n++) {
      yield* Compute(callNs)
      const result = yield* recordCall(path, operation())
      if (!(result instanceof FileError)) return result
      if (result.code !== 'unreachable' || n === ATTEMPTS) throw result
      yield* Delay(RETRY_NS)
    }
  }
  const read = (path: string): Step<Uint8Array> => call(path, () => readFile(client, path))
  const write = (path: string, bytes: Uint8Array): Step =>
    call(path, () => writeFile(client, path, bytes))
  const stat = (path: string): Step<unknown> => call(path, () => client.stat(path))
  const stems = Array.from(
    { length: files },
    (_, i) => `${home}/${DIRECTORIES[i % DIRECTORIES.length]}/${i}`,
  )

  if (isWarm)
    for (const path of [...HEADERS, ...stems.map((_, i) => `/src/${i}.c`)]) yield* read(path)
  yield* sleepUntil(startSeconds * 1e9)
  yield* phase('MakeDir')
  for (const name of DIRECTORIES)
    yield* call(`${home}/${name}`, () => client.makeDirectory(`${home}/${name}`))
  yield* phase('Copy')
  for (const [i, stem] of stems.entries()) yield* write(`${stem}.c`, yield* read(`/src/${i}.c`))
  yield* phase('ScanDir')
  for (const stem of [...stems, ...stems]) yield* stat(`${stem}.c`)
  yield* phase('ReadAll')
  for (const stem of [...stems, ...stems]) yield* read(`${stem}.c`)
  yield* phase('Make')
  for (const stem of stems) {
    yield* stat(`${stem}.c`)
    const source = yield* read(`${stem}.c`)
    const inputs = [digestOf(source)]
    for (const header of HEADERS) inputs.push(digestOf(yield* read(header)))
    yield* Compute(source.length * COMPILE_NS_PER_BYTE)
    yield* write(`${stem}.o`, generateContents(combine(inputs), source.length >> 1))
  }
  const objects: number[] = []
  for (const stem of stems) objects.push(digestOf(yield* read(`${stem}.o`)))
  yield* write(`${home}/a.out`, generateContents(combine(objects), files * 800))
  yield* phase('done')
}

function* phase(name: (typeof BENCHMARK_PHASES)[number]): Step {
  yield* Emit('benchmarkPhase', { phase: name })
}
