/**
 * Builds a small simulator for each lesson, which its link loads in place of the whole one.
 * The page joins its files: those of the kernel and of the lesson's programs, checks and metrics, or that of Python.
 */
import { basename, dirname, join, relative } from 'node:path'
import {
  type OutputChunk,
  type RolldownBuild,
  type Plugin as RolldownPlugin,
  rolldown,
} from 'rolldown'
import { normalizePath, type Plugin } from 'vite'
import type { LessonFiles } from '../../src/worker/client-lesson.ts'
import { root } from '../lib/project.mjs'
import { evaluate } from './evaluated.ts'
import { closure, definition, generateChunks, LOADER, startCall } from './joined-chunks.ts'
import { entriesFor, LISTS, sourceFinder } from './lesson-items.ts'
import { mapTexts } from './lesson-maps.ts'
import type { LessonSystems, Systems } from './print-lesson-systems.ts'

const ENTRY = 'lesson'
const ENTRY_FILE = 'src/worker/lesson.worker.ts'
const START = startCall(ENTRY)
const generated = (list: string): string => `generated/${list}`

/** Stands in for a list of src/scenario/registry/generated. */
const listDefinition = (list: string, items: readonly string[]): string =>
  definition({ fileName: list, code: `exports.${list}={lesson:[${items.join()}]}` })

/** Modules that a Python protocol needs only a part of, and the modules that have that part. */
const FOR_PYTHON: Readonly<Record<string, string>> = {
  'src/scenario/registry/simulation.ts': 'src/scenario/registry/protocol-simulation.ts',
  'src/scenario/registry/generated/records.ts': 'src/scenario/registry/protocol-records.ts',
}

const pythonRegistry: RolldownPlugin = {
  name: 'python-registry',
  resolveId: {
    filter: { id: /\/(simulation|records)\.ts$/ },
    handler(id, importer = root) {
      const file = FOR_PYTHON[normalizePath(relative(root, join(dirname(importer), id)))]
      return file && join(root, file)
    },
  },
}

/** Bundles the worker and further entries. The modules in `leftOut` are imported by their bare names, and are empty unless defined. */
function bundled(
  entries: Readonly<Record<string, string>>,
  leftOut: readonly string[],
  target: string | string[],
  plugins: readonly RolldownPlugin[] = [],
): Promise<RolldownBuild> {
  const pattern = new RegExp(`^\\./(${leftOut.join('|')})\\.ts$`)
  return rolldown({
    cwd: root,
    input: { [ENTRY]: ENTRY_FILE, ...entries },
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
      ...plugins,
    ],
  })
}

/**
 * These modules form one chunk with all that they import, because many small ones would list each other's names. The systems
 * require that chunk, so it must hold nothing that imports their lists.
 */
const KERNEL =
  /\/(scenario\/runner\/run-in-parts|simulation\/checks\/common-checkers|scenario\/registry\/(protocols|generated\/extension))\.ts$/

async function machineChunks(
  entries: Readonly<Record<string, string>>,
  target: string | string[],
): Promise<OutputChunk[]> {
  const build = await bundled(entries, [...LISTS.map(generated), 'protocol-run'], target)
  const isKernel = (id: string): boolean => KERNEL.test(normalizePath(id))
  return generateChunks(build, { groups: [{ name: 'kernel', test: isKernel }] })
}

async function pythonChunks(target: string | string[]): Promise<OutputChunk[]> {
  return generateChunks(await bundled({}, ['machine-run'], target, [pythonRegistry]), false)
}

/** The texts to join for each lesson. */
async function lessonTexts(target: string | string[]): Promise<[string, LessonFiles][]> {
  const lessons = Object.entries(
    await evaluate<LessonSystems>('scripts/vite/print-lesson-systems.ts'),
  )
  const entries = entriesFor(lessons.flatMap(([, systems]) => systems ?? []))
  const [machines, protocols, mapsFor] = await Promise.all([
    machineChunks(entries, target),
    pythonChunks(target),
    mapTexts(ENTRY, target),
  ])
  const python = [LOADER, ...protocols.map(definition), START].join('')
  const common = closure(machines, [ENTRY])
  const kernel = [LOADER, ...common.map(definition)].join('')
  const emptyLists = LISTS.map((list) => listDefinition(list, []))
  const sourceOf = sourceFinder(entries, [...machines.map(definition), ...emptyLists])
  const ownText = (systems: Systems): string => {
    const sources = LISTS.map((list) => systems[list].map((item) => sourceOf(list, item)))
    const own = closure(
      machines,
      sources.flat().map(({ entry }) => entry),
    )
    return [
      ...own.filter((chunk) => !common.includes(chunk)).map(definition),
      ...LISTS.map((list, i) => listDefinition(list, sources[i]?.map(({ code }) => code) ?? [])),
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
