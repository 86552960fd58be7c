/** Has the gallery's pictures drawn one by one, and keeps them between builds. */
import { fork } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { constants, setPriority } from 'node:os'
import { join } from 'node:path'
import { exampleFilm, type Film, LEAD } from '../../src/ui/site/thumbs/film.ts'
import { cache } from '../lib/project.mjs'
import type { FilmReply, FilmRequest } from './draw-films.ts'
import { NODE_FLAGS, writeAtomically } from './evaluated.ts'
import type { Library } from './print-library.ts'

const SCRIPT = 'scripts/vite/draw-films.ts'
/** The code that decides how a run is drawn. A change of the run itself raises its scenario's revision. */
const RENDERER =
  /^(ui\/drawing\/picture|base|analysis|simulation\/protocol|systems\/[^/]+\/analysis)\/.*(?<!\.test)\.ts$/

interface Options {
  /** A change of the renderer affects all pictures, so they are drawn again for it only if this is set. */
  readonly isExact?: boolean
  /** The drawing gives way to all other processes. */
  readonly isInBackground?: boolean
  /** Where the pictures are kept. */
  readonly folder?: string
}

/** A picture, with the hashes of what it was drawn from. */
interface Kept {
  readonly lesson: string
  readonly renderer: string
  readonly film: Film
}

interface Job {
  readonly request: FilmRequest
  readonly lesson: string
  readonly reply: (reply: FilmReply) => void
}

const hashOf = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex')

function rendererHash(): string {
  const files = readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter((file) => RENDERER.test(file.replaceAll('\\', '/')))
    .sort()
  return hashOf(files.map((file) => readFileSync(join('src', file), 'utf8')))
}

function readKept(file: string): Kept | undefined {
  try {
    return JSON.parse(readFileSync(file, 'utf8'))
  } catch {
    return undefined
  }
}

/** In the gallery's order, from the top. */
function lessonRequests({ lectures, lessons, documents }: Library): FilmRequest[] {
  const cards = lectures.flatMap(({ inClass, afterClass }) => [...inClass, ...afterClass])
  return [...new Set([LEAD.film, ...cards, ...lessons.map(({ id }) => id)])].flatMap((id) => {
    const isIts = (each: { id: string }): boolean =>
      each.id === (id === LEAD.film ? LEAD.lesson : id)
    const [document, lesson] = [documents.find(isIts), lessons.find(isIts)]
    return document && lesson ? { id, document, moment: lesson.moment } : []
  })
}

const exampleRequests = ({ examples, documents }: Library): FilmRequest[] =>
  examples.flatMap(({ name, text, id }) => {
    const document = documents.find((each) => each.id === id)
    return document ? { id: exampleFilm(name), document, text } : []
  })

/** It begins at once to draw the pictures that are missing, or whose lesson has changed. */
export class Films {
  readonly library: Library
  private readonly folder: string
  private readonly replies = new Map<string, Promise<FilmReply>>()
  private readonly jobs = new Map<string, Job>()
  /** The ids of the pictures that have been asked for, in that order. */
  private readonly wanted = new Set<string>()
  private isStopped = false

  constructor(library: Library, { isExact, isInBackground = false, folder }: Options = {}) {
    this.library = library
    this.folder = folder ?? join(cache, 'films')
    const script = readFileSync(SCRIPT, 'utf8')
    const renderer = isExact ? rendererHash() : undefined
    for (const request of [...lessonRequests(library), ...exampleRequests(library)]) {
      const [lesson, kept] = [hashOf([script, request]), readKept(this.fileOf(request.id))]
      const isCurrent = kept?.lesson === lesson && (!isExact || kept.renderer === renderer)
      this.replies.set(
        request.id,
        new Promise((reply) => {
          if (isCurrent) reply(kept)
          else this.jobs.set(request.id, { request, lesson, reply })
        }),
      )
    }
    if (this.jobs.size > 0)
      this.drawAll(renderer, isInBackground).then(
        () => this.failRest('The drawing was stopped.'),
        (error: Error) => this.failRest(String(error.cause ?? error)),
      )
  }

  get ids(): string[] {
    return [...this.replies.keys()]
  }

  /** A picture that is asked for is drawn before all that are not. */
  async get(id: string): Promise<Film> {
    this.wanted.add(id)
    const reply = (await this.replies.get(id)) ?? { failure: 'There is no such lesson.' }
    if ('film' in reply) return reply.film
    throw new Error(`The gallery's picture of ${id} could not be drawn. ${reply.failure}`)
  }

  /** Only the pictures that have been asked for are still drawn. */
  stop(): void {
    this.isStopped = true
  }

  private failRest(failure: string): void {
    for (const { reply } of this.jobs.values()) reply({ failure })
  }

  private fileOf(id: string): string {
    return join(this.folder, `${id}.json`)
  }

  private nextJob(): Job | undefined {
    const others = this.isStopped ? [] : this.jobs.keys()
    const id = [...this.wanted, ...others].find((each) => this.jobs.has(each))
    return id === undefined ? undefined : this.jobs.get(id)
  }

  private async drawAll(known: string | undefined, isInBackground: boolean): Promise<void> {
    const child = fork('scripts/vite/films-process.mjs', { execArgv: NODE_FLAGS })
    const ended = new AbortController()
    child.once('exit', (status, signal) => ended.abort(`Its process ended (${signal ?? status}).`))
    const message = (): Promise<unknown[]> => once(child, 'message', { signal: ended.signal })
    try {
      if (isInBackground && child.pid) setPriority(child.pid, constants.priority.PRIORITY_LOW)
      const renderer = known ?? rendererHash()
      mkdirSync(this.folder, { recursive: true })
      // The first picture is chosen only when the process is ready, because the page may ask for one meanwhile.
      await message()
      for (let job = this.nextJob(); job; job = this.nextJob()) {
        const { request, lesson } = job
        child.send(request)
        const [reply] = (await message()) as [FilmReply]
        if ('film' in reply)
          writeAtomically(this.fileOf(request.id), JSON.stringify({ lesson, renderer, ...reply }))
        this.jobs.delete(request.id)
        job.reply(reply)
      }
    } finally {
      child.kill()
    }
  }
}
