/** Has lessons drawn as text, and keeps each until it or the code that draws it changes. */
import { fork } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import type { Plugin } from 'rolldown'
import type { TextPageSource } from '../../src/ui/text-page/text-page.tsx'
import { bundle, cache, root } from '../lib/project.mjs'
import type { TextPageReply } from './draw-text-pages.ts'
import { NODE_FLAGS, writeAtomically } from './evaluated.ts'

/** Each process loads and compiles the whole simulator. */
const MOST_PROCESSES = 4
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
  load: { filter: { id: /unused$/ }, handler: () => 'module.exports = {}' },
}

export const bundledWithoutBrowser = (entry: string): Promise<string> =>
  bundle(entry, ['src', 'scripts/vite'], [withoutBrowser], {
    hasSourceMap: false,
    sources: /\.(tsx?|json|py|css)$/,
  })

interface Job {
  readonly source: TextPageSource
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
      child.send(job.source)
      const [reply] = (await Promise.race([once(child, 'message'), ended])) as [TextPageReply]
      if ('failure' in reply)
        throw new Error(
          `The page of text of ${job.source.document.id} could not be drawn. ${reply.failure}`,
        )
      writeAtomically(job.file, job.stamp + reply.markup)
    }
  } finally {
    // After a failure, the other processes stop too.
    queue.length = 0
    child.kill()
  }
}

/** The markup of each lesson's article. */
export async function drawnLessons(
  sources: readonly TextPageSource[],
  folder = join(cache, 'text-pages'),
): Promise<string[]> {
  const script = await bundledWithoutBrowser('scripts/vite/draw-text-pages.ts')
  const code = createHash('sha256')
    .update(readFileSync(script))
    .update(readFileSync('package-lock.json'))
  const jobs = sources.map((source) => ({
    source,
    file: join(folder, `${source.document.id}.txt`),
    stamp: `${code.copy().update(JSON.stringify(source)).digest('hex')}\n`,
  }))
  const queue = jobs.filter(
    ({ file, stamp }) => !existsSync(file) || !readFileSync(file, 'utf8').startsWith(stamp),
  )
  mkdirSync(folder, { recursive: true })
  const length = Math.min(queue.length, availableParallelism(), MOST_PROCESSES)
  await Promise.all(Array.from({ length }, () => work(script, queue)))
  return jobs.map(({ file, stamp }) => readFileSync(file, 'utf8').slice(stamp.length))
}
