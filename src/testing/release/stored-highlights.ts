/** The pictures of the corpus that have highlights, and the file that says which shapes they marked. */
import { existsSync, readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { stepCursors } from '../../analysis/story/story-steps.ts'
import { tiedEvents } from '../../analysis/story/tied-events.ts'
import type { ScenarioDocument, StoryStep } from '../../scenario/document/document.ts'
import { holds, valuesOf } from '../../scenario/document/parameters.ts'
import { needsOf } from '../../scenario/document/rules/rule-runs.ts'
import {
  answerPicture,
  comparedPicture,
  type Picture,
  stepPicture,
} from '../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { linkOfPart } from '../../sharing/links/lecture-pages.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { readLecture } from '../../ui/teaching/lecture/lecture-file.ts'
import { cachedTrial } from '../library/cached-runs.ts'
import { askedInputsOf, inputsOf } from '../library/slides.ts'
import { corpus, FOLDER, recordsHash } from './corpus.ts'
import { highlightedShapes } from './highlighted-shapes.ts'
import { stateAt } from './screen-facts.ts'
import { openFile } from './sections.ts'
import { TeacherPictures, teachersDocument } from './step-effects.ts'

/** Each release adds lines, and changes none. */
export const HIGHLIGHTS_FILE = `${FOLDER}/highlights.jsonl.gz`

/** The hash of the run's records, and the shapes at the picture's end, and then at each tie that has highlights. */
export type Highlighted = readonly [run: string, ...shapes: string[][]]

export interface RecordedHighlights {
  /** The release whose code drew them. */
  readonly release: string
  readonly scenario: string
  /** A key of `SOURCES`, and an index into its list. */
  readonly source: keyof typeof SOURCES
  readonly index: number
  readonly pictures: Readonly<Record<string, Highlighted>>
}

export const RECORDED: readonly RecordedHighlights[] = existsSync(HIGHLIGHTS_FILE)
  ? String(gunzipSync(readFileSync(HIGHLIGHTS_FILE)))
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
  : []

export interface Opened {
  readonly document: ScenarioDocument
  /** The document that makes its runs. */
  readonly runs: ScenarioDocument
}

interface Stored {
  readonly release: string
  /** Null if it has no steps of its own. */
  open(): Promise<Opened | null>
}

const linksIn = (name: string, linksOf: (entry) => string[]) => (): Stored[] =>
  corpus(name).flatMap((entry) =>
    linksOf(entry).map((link) => ({
      release: entry.release,
      async open() {
        const { document, authored } = await stateAt(link)
        return authored ? { document, runs: document } : null
      },
    })),
  )

export const SOURCES = {
  steps: (): Stored[] =>
    corpus('steps').map((entry) => ({
      release: entry.release,
      async open() {
        const lesson = libraryDocument(entry.scenario)
        return { document: teachersDocument(lesson, entry), runs: lesson }
      },
    })),
  files: (): Stored[] =>
    corpus('scenarios').map((file) => ({
      release: file.release,
      async open() {
        const document = file.fingerprint && openFile(file)
        return document ? { document, runs: document } : null
      },
    })),
  links: linksIn('links', ({ link, state }) => (state.annotation || state.document ? [link] : [])),
  annotations: linksIn('annotations', ({ lesson, draft }) => [lesson, draft]),
  lectures: linksIn('lectures', ({ parts }) => parts.map(({ link }) => link)),
  outlines: linksIn('outlines', ({ file }) => readLecture(file).lecture.lessons.map(linkOfPart)),
  'own-scenarios': linksIn('own-scenarios', ({ lecture }) =>
    lecture ? readLecture(lecture.file).lecture.lessons.map(linkOfPart) : [],
  ),
  work: linksIn('work', ({ lecture }) => lecture.lessons.map(({ link }) => link.join(''))),
}

export interface StoredPicture {
  readonly name: string
  readonly picture: Picture
  readonly inputs: Partial<RunInputs>
}

/** Parameters with which the story has this step. */
function parametersFor(document: ScenarioDocument, { when = [] }: StoryStep) {
  const parameters = {}
  for (const { key, values = [] } of document.switches) {
    const own = when.filter((condition) => condition.switch === key)
    const fitting = [{}, ...values.map(({ value }) => ({ [key]: value }))].find((tried) =>
      own.every((condition) => holds(condition, valuesOf(document, tried))),
    )
    Object.assign(parameters, fitting)
  }
  return parameters
}

/** Those of its steps, answers, takeaway and rules, and their second runs. */
export function picturesOf(document: ScenarioDocument): StoredPicture[] {
  const all: StoredPicture[] = []
  const add = (name: string, picture: Picture, main: Partial<RunInputs> = {}): void => {
    const inputs = picture.run ? inputsOf(document, picture.run) : main
    const second = comparedPicture(picture)
    if (picture.look || [picture, ...(picture.ties ?? [])].some((each) => each.highlight?.length))
      all.push({ name, picture, inputs })
    if (second) add(`${name} beside`, second, main)
  }
  for (const step of document.story) {
    const parameters = parametersFor(document, step)
    add(step.id, stepPicture(document, step), { parameters })
    const question = document.predictions.find(({ id }) => id === step.ask)
    if (!question) continue
    const asked = askedInputsOf(document, question)
    add(`${step.id} answer`, answerPicture(document, step, question), {
      ...asked,
      parameters: { ...parameters, ...asked.parameters },
    })
  }
  if (typeof document.takeaway?.picture === 'object') add('takeaway', document.takeaway.picture)
  for (const need of needsOf(document))
    for (const kind of ['without', 'with'])
      add(`${kind} ${need.rule}`, need[kind], need[kind].inputs)
  return all
}

/** It has no shapes if the run lacks the picture's instant. */
export async function highlightedIn(
  { document, runs }: Opened,
  { picture, inputs }: StoredPicture,
): Promise<Highlighted> {
  const { trace, summary } = cachedTrial(runs, inputs)
  const [end] = stepCursors(trace, [picture])
  const tied =
    end && tiedEvents(trace, picture.ties, end).filter((_, i) => picture.ties[i].highlight?.length)
  const pictures = new TeacherPictures(runs, document)
  const shapes = []
  for (const cursor of end ? [undefined, ...tied] : [])
    shapes.push(highlightedShapes(await pictures.draw(picture, inputs, cursor)))
  return [recordsHash(summary.fingerprint), ...shapes]
}
