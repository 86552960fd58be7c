/** The process that draws the gallery's pictures for films.ts. Each is a real run, drawn by the lessons' renderer. */

import { BEGIN } from '../../src/analysis/cursors.ts'
import type { LessonModel } from '../../src/analysis/lesson/model.ts'
import { withSubject } from '../../src/analysis/lesson/subject.ts'
import { stepCursors } from '../../src/analysis/story/story-steps.ts'
import { resolveText } from '../../src/many-runs/text/resolve.ts'
import { recordRun } from '../../src/many-runs/what-if/recorded-run.ts'
import { runsShell } from '../../src/scenario/document/by-hand.ts'
import type { ScenarioDocument } from '../../src/scenario/document/document.ts'
import type { KeyMoment } from '../../src/scenario/document/library-entry.ts'
import { activeSteps, stepIndex } from '../../src/scenario/document/story/active-steps.ts'
import {
  namedInputs,
  stepPicture,
  TAKEAWAY,
  takeawayPicture,
} from '../../src/scenario/document/story/pictures.ts'
import { defaultInputs, runScenario } from '../../src/scenario/runner/run.ts'
import type { RunInputs } from '../../src/simulation/trace/run-inputs.ts'
import type { RunSetup } from '../../src/simulation/trace/setup.ts'
import { Trace } from '../../src/simulation/trace/trace.ts'
import { stepOfPicture } from '../../src/ui/drawing/picture/composition.ts'
import { loadLessonModel } from '../../src/ui/drawing/picture/load-model.ts'
import type { PictureRun, PictureStep } from '../../src/ui/drawing/picture/moment.ts'
import { type Size, sceneOf } from '../../src/ui/drawing/picture/scene.ts'
import { type Film, LEAD } from '../../src/ui/site/thumbs/film.ts'
import { sandboxStep } from '../../src/ui/store/pictures/sandbox-focus.ts'
import { withChart } from '../../src/ui/views/timeline/still-chart.ts'

const THUMBNAIL = { width: 560, height: 340 }
const EXAMPLE_SIZE = { width: 812, height: 493 }
const LEAD_SIZE = { width: 820, height: 410 }
const FRAMES_PER_MESSAGE = 18

type KeyPicture = PictureRun & { readonly step: PictureStep }

function modelOf(document: ScenarioDocument, inputs: RunInputs): Promise<LessonModel> {
  const trace = new Trace()
  let setup: RunSetup | undefined
  runScenario(
    document,
    inputs,
    { level: 'everything', checks: false, derived: false },
    {
      setup: (given) => {
        setup = given
      },
      chunk: (chunk) => trace.append(chunk),
    },
  )
  return loadLessonModel({ trace, setup: setup as RunSetup, inputs })
}

/** The gallery's first two pictures show the same long run. */
let latest: { readonly key: string; readonly model: LessonModel } | undefined

async function keyPicture(
  document: ScenarioDocument,
  moment: Omit<KeyMoment, 'says'>,
): Promise<KeyPicture> {
  const { parameters = {}, interventions = [] } = moment
  const step = activeSteps(document, parameters)[stepIndex(document, moment.step, parameters)]
  const picture =
    moment.step === TAKEAWAY ? takeawayPicture(document) : step && stepPicture(document, step)
  if (!picture)
    throw new Error(`${document.id} has no step “${moment.step}” to draw for the gallery.`)
  const inputs = picture.run
    ? namedInputs(document, picture.run)
    : { ...defaultInputs(document), parameters, interventions }
  const key = JSON.stringify([document.id, inputs])
  if (latest?.key !== key) latest = { key, model: await modelOf(document, inputs) }
  const { model } = latest
  const cursor = stepCursors(model.trace, [picture])[0] ?? BEGIN
  return { model, cursor, step: stepOfPicture(document, picture, model, cursor) }
}

/** Rounding also lets the frames share more shapes. */
function compact(key: string, value: unknown): unknown {
  if (typeof value === 'number') return Math.round(value * 100) / 100
  return key === 'd' ? String(value).replace(/(\.\d)\d+/g, '$1') : value
}

function filmOf(frames: readonly PictureRun[], size: Size): Film {
  const indexes = new Map<string, number>()
  const indexOf = (shape: object): number => {
    const text = JSON.stringify(shape, compact)
    if (!indexes.has(text)) indexes.set(text, indexes.size)
    return indexes.get(text) as number
  }
  const drawn = frames.map((run) =>
    sceneOf([run], undefined, size).map(({ x, y, scale, sketch }) => ({
      transform: `translate(${x} ${y}) scale(${scale})`,
      shapes: sketch.shapes.map(indexOf),
    })),
  )
  return { ...size, frames: drawn, shapes: [...indexes.keys()].map((text) => JSON.parse(text)) }
}

/** There is room for the stage, or else for one figure or the cards. A sweep would need many runs. */
function thumbnailOf(run: KeyPicture): Film {
  const { model, step } = run
  const own = step.figures?.find((name) => !name.startsWith('plot:')) ?? model.defaultFigure
  const figure = model.stage ? 'topology' : own
  const show = { ...step.show, cards: figure === 'topology' }
  return filmOf([{ ...run, step: { ...step, figures: [figure], show } }], THUMBNAIL)
}

/** The stage through a step, with the same number of frames for each message that is delivered. */
function leadOf(given: KeyPicture): Film {
  const run = { ...given, step: { ...given.step, figures: ['topology'] } }
  const { model, step, cursor } = run
  const { trace } = model
  const frames = withSubject(model, step.show)
    .unfolded.all.filter(
      ({ at, arrivals }) =>
        at >= trace.prefix(step.first ?? BEGIN) && arrivals.some(({ lost }) => !lost),
    )
    .flatMap(({ at, end }) =>
      Array.from({ length: FRAMES_PER_MESSAGE }, (_, i) =>
        Math.round(
          trace.time(at) + (trace.time(end) - trace.time(at)) * (i / FRAMES_PER_MESSAGE) ** 2,
        ),
      ),
    )
    .filter((time) => time < cursor.time)
    .map((time) => ({ ...run, cursor: { time, ordinal: -1 } }))
  return filmOf([...frames, run], LEAD_SIZE)
}

/** The history of an example's first run, without the machines. */
async function exampleOf(document: ScenarioDocument, text: string): Promise<Film> {
  const read = await resolveText(document, text, { compares: false })
  if (!read.ok) throw new Error(read.problems[0]?.sentence)
  const run = await recordRun(document, read.resolved.main.inputs)
  const cursor = { time: read.resolved.main.endNs, ordinal: -1 }
  const { show, ...step } = runsShell(document)
    ? { to: cursor, show: {} }
    : sandboxStep(document, run, cursor)
  const history = { ...step, figures: ['sequence'], show: { ...show, cards: false } }
  const picture = { model: run.model, cursor, step: history }
  const chart = runsShell(document) ? withChart(picture, 'timeline', { isLive: true }) : picture
  return filmOf([chart], EXAMPLE_SIZE)
}

/** It brings its document, because loading the whole library would delay the first picture. */
export type FilmRequest = { readonly id: string; readonly document: ScenarioDocument } & (
  | { readonly moment: KeyMoment }
  | { readonly text: string }
)
export type FilmReply = { readonly film: Film } | { readonly failure: string }

async function draw(request: FilmRequest): Promise<FilmReply> {
  const { id, document } = request
  try {
    if ('text' in request) return { film: await exampleOf(document, request.text) }
    return id === LEAD.film
      ? { film: leadOf(await keyPicture(document, { step: TAKEAWAY })) }
      : { film: thumbnailOf(await keyPicture(document, request.moment)) }
  } catch (error) {
    return { failure: (error instanceof Error && error.stack) || String(error) }
  }
}

/** The server may have ended meanwhile, which is no error. */
const send = (message: FilmReply | 'ready'): unknown => process.send?.(message, () => undefined)

process.on('message', async (request: FilmRequest) => send(await draw(request)))
send('ready')
