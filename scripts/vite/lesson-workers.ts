/**
 * Builds a small simulator for each lesson, which its link loads in place of the whole one.
 * The page joins its files: those of the kernel and of the lesson's systems, or that of Python.
 */
import { basename, join } from 'node:path'
import { type OutputChunk, type OutputOptions, rolldown } from 'rolldown'
import { normalizePath, type Plugin } from 'vite'
import type { LessonFiles } from '../../src/worker/client-lesson.ts'
import { root } from '../lib/project.mjs'
import { evaluate } from './evaluated.ts'
import { closure, definition, generateChunks, LOADER, startCall } from './joined-chunks.ts'
import { mapTexts } from './lesson-maps.ts'
import type { LessonSystems, Systems } from './print-lesson-systems.ts'

const ENTRY = 'lesson'
const START = startCall(ENTRY)
const FOLDERS = { programs: 'model', checkers: 'checks', metrics: 'metrics' }
const LISTS = Object.keys(FOLDERS) as (keyof Systems)[]
const generated = (list: string): string => `generated/${list}`
const entryName = (list: keyof Systems, system: string): string => `${system}-${list}`

/** The layers that every system builds on. They form one chunk, because many small ones would list each other's names. */
const SHARED =
  /\/src\/(base|trace|engine|document|hardware|kernel|checks|metrics)\/|\/generated\/extension\.ts$/

/** Stands in for a list of src/registry/generated. */
function listDefinition(list: string, entries: readonly (readonly [string, string])[]): string {
  const rows = entries.map(([system, entry]) => `'${system}':require('${entry}').${list}`)
  return definition({ fileName: list, code: `exports.${list}={${rows.join()}}` })
}

/** Bundles the worker and further entries. The modules in `leftOut` are imported by their bare names, and are empty unless defined. */
async function chunksOf(
  entries: Readonly<Record<string, string>>,
  leftOut: readonly string[],
  target: string | string[],
  codeSplitting: OutputOptions['codeSplitting'] & {},
): Promise<OutputChunk[]> {
  const pattern = new RegExp(`^\\./(${leftOut.join('|')})\\.ts$`)
  const build = await rolldown({
    cwd: root,
    input: { [ENTRY]: 'src/worker/lesson.worker.ts', ...entries },
    platform: 'browser',
    preserveEntrySignatures: 'allow-extension',
    transform: { target },
    plugins: [
      {
        name: 'leave-out',
        resolveId: {
          filter: { id: pattern },
          handler: (id) => ({ id: basename(id, '.ts'), external: true }),
        },
      },
    ],
  })
  return generateChunks(build, codeSplitting)
}

/** The texts to join for each lesson. */
async function lessonTexts(target: string | string[]): Promise<[string, LessonFiles][]> {
  const lessons = Object.entries(
    await evaluate<LessonSystems>('scripts/vite/print-lesson-systems.ts'),
  )
  const entries: Record<string, string> = {}
  for (const [, systems] of lessons)
    for (const list of LISTS)
      for (const system of systems?.[list] ?? [])
        entries[entryName(list, system)] = join('src/systems', system, FOLDERS[list], 'index.ts')
  const [machines, protocols, mapsFor] = await Promise.all([
    chunksOf(entries, [...LISTS.map(generated), 'protocol-run'], target, {
      groups: [{ name: 'shared', test: (id) => SHARED.test(normalizePath(id)) }],
    }),
    chunksOf({}, [...LISTS.map(generated), generated('extension'), 'machine-run'], target, false),
    mapTexts(ENTRY, target),
  ])
  const emptyLists = [...LISTS, 'extension'].map((list) => listDefinition(list, []))
  const python = [LOADER, ...protocols.map(definition), ...emptyLists, START].join('')
  const common = closure(machines, [ENTRY])
  const kernel = [LOADER, ...common.map(definition)].join('')
  const ownText = (systems: Systems): string => {
    const named = LISTS.map((list) =>
      systems[list].map((each) => [each, entryName(list, each)] as const),
    )
    const own = closure(
      machines,
      named.flat().map(([, entry]) => entry),
    )
    return [
      ...own.filter((chunk) => !common.includes(chunk)).map(definition),
      ...LISTS.map((list, i) => listDefinition(list, named[i] ?? [])),
      START,
    ].join('')
  }
  const allCode = [...machines, ...protocols].map(({ code }) => code).join('')
  const simulators = lessons.map(([, systems]) => (systems ? [kernel, ownText(systems)] : [python]))
  const maps = mapsFor(
    simulators.map((texts) => texts.join('')),
    allCode,
  )
  return lessons.map(([id], i) => [id, { simulator: simulators[i] ?? [], map: maps[i] ?? [] }])
}

/** Lists each lesson's files in index.html, where src/worker/client-lesson.ts reads them. */
export function lessonWorkers(): Plugin {
  let texts: Promise<[string, LessonFiles][]>
  let files: Record<string, LessonFiles> = {}
  return {
    name: 'one-machine:lesson-workers',
    apply: 'build',
    buildStart() {
      texts = lessonTexts(this.environment.config.build.target || 'esnext')
    },
    async renderStart() {
      // They are not scripts by themselves. The offline store thus leaves them out, and has the whole simulator instead.
      const emit = (name: string, sources: readonly string[]): string[] =>
        sources.map((source) =>
          this.getFileName(this.emitFile({ type: 'asset', name, source })).replace(/^assets\//, ''),
        )
      files = Object.fromEntries(
        (await texts).map(([id, { simulator, map }]) => [
          id,
          { simulator: emit('simulator.txt', simulator), map: emit('map.txt', map) },
        ]),
      )
    },
    transformIndexHtml: () => [
      {
        tag: 'script',
        attrs: { type: 'application/json', id: 'lesson-workers' },
        children: JSON.stringify(files),
        injectTo: 'body',
      },
    ],
  }
}
