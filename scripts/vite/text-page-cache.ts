/** Has lessons drawn as text and as stills, and keeps each until it or the code that draws it changes. */
import { fork } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import type { Plugin } from 'rolldown'
import { bundle, cache, root } from '../lib/project.mjs'
import type { DrawingReply, DrawingRequest, DrawnLesson } from './draw-text-pages.ts'
import { NODE_FLAGS, writeAtomically } from './evaluated.ts'

/** Each process loads and compiles the whole simulator. */
const MOST_PROCESSES = 4
const PARTS = 'src/ui/site/loading/parts.ts'
const UNUSED = '\0unused'

/** The store runs without workers, style sheets or the library's chunks. */
const withoutBrowser: Plugin = {
  name: 'without-browser',
  resolveId: {
    filter: { id: [/^virtual:/, /\.css$/, /\/start\.ts$/] },
    handler(id, importer = '') {
      if (!id.endsWith('/start.ts')) return UNUSED
      const startsWorkers = join(importer, '..', id) === join(root, 'src/worker/start.ts')
      return startsWorkers ? join(root, 'scripts/vite/local-worker.ts') : undefined
    },
  },
  load: {
    filter: { id: /unused$/ },
    handler: () => 'module.exports = { cards: [], measured: [], lectures: [] }',
  },
}

/** A still has none of the parts that the page loads on demand, and through them it would import the whole page. */
const withoutParts: Plugin = {
  name: 'without-parts',
  resolveId: (id, importer = '', { kind }) =>
    kind === 'dynamic-import' && (id.endsWith('.tsx') || importer === join(root, PARTS))
      ? UNUSED
      : undefined,
}

export const bundledWithoutBrowser = (entry: string): Promise<string> =>
  bundle(entry, ['src', 'scripts/vite'], [withoutBrowser, withoutParts], {
    hasSourceMap: false,
    sources: /\.(tsx?|json|py|css)$/,
  })

interface Job {
  readonly request: DrawingRequest
  readonly file: string
  /** The first line of the file: a hash of what it was drawn from. */
  readonly stamp: string
}

/** Takes jobs from the queue, which other processes share, until it is empty. */
async function work(script: string, queue: Job[]): Promise<void> {
  const env = { ...process.env, NODE_ENV: 'production' }
  const child = fork(script, { execArgv: NODE_FLAGS, env })
  const ended = once(child, 'exit').then(([status, signal]) => [
    { failure: `Its process ended (${signal ?? status}).` },
  ])
  try {
    for (let job = queue.shift(); job; job = queue.shift()) {
      child.send(job.request)
      const [reply] = (await Promise.race([once(child, 'message'), ended])) as [DrawingReply]
      if ('failure' in reply)
        throw new Error(
          `The page of text of ${job.request.source.document.id} could not be drawn. ${reply.failure}`,
        )
      writeAtomically(job.file, job.stamp + JSON.stringify(reply))
    }
  } finally {
    // After a failure, the other processes stop too.
    queue.length = 0
    child.kill()
  }
}

export async function drawnLessons(
  requests: readonly DrawingRequest[],
  folder = join(cache, 'text-pages'),
): Promise<DrawnLesson[]> {
  const script = await bundledWithoutBrowser('scripts/vite/draw-text-pages.ts')
  const code = createHash('sha256')
    .update(readFileSync(script))
    .update(readFileSync('package-lock.json'))
  const jobs = requests.map((request) => ({
    request,
    file: join(folder, `${request.source.document.id}.txt`),
    stamp: `${code.copy().update(JSON.stringify(request)).digest('hex')}\n`,
  }))
  const queue = jobs.filter(
    ({ file, stamp }) => !existsSync(file) || !readFileSync(file, 'utf8').startsWith(stamp),
  )
  mkdirSync(folder, { recursive: true })
  const length = Math.min(queue.length, availableParallelism(), MOST_PROCESSES)
  await Promise.all(Array.from({ length }, () => work(script, queue)))
  return jobs.map(({ file, stamp }) => JSON.parse(readFileSync(file, 'utf8').slice(stamp.length)))
}
