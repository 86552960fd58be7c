/** The slides of a lesson's “What if?” maps: each map with its list, and then the run of each written case. */

import { BEGIN } from '../../../../analysis/cursors.ts'
import { withoutMarks } from '../../../../analysis/wording/marks.ts'
import { instantsNote, type MapLine } from '../../../../many-runs/what-if/results/window-list.ts'
import { addedAt } from '../../../../many-runs/what-if/results/windows.ts'
import { runOfStep } from '../../../../scenario/document/story/pictures.ts'
import { formatIntervention } from '../../../../sharing/links/interventions.ts'
import type { StudentsAddress } from '../../../../sharing/links/students-link.ts'
import { describeWindow } from '../../../experimenting/what-if/case-words.ts'
import { type MapPage, MapSvg, mapPages } from '../../../experimenting/what-if/map-pages.tsx'
import type { AppState } from '../../../store/app-state.ts'
import { sortedByTime } from '../../../store/changes/added.ts'
import { isSameRun } from '../../../store/changes/values.ts'
import { windowName } from '../../../store/changes/what-if.ts'
import { STORY } from '../../../store/modes/mode.ts'
import { questionHere } from '../../../store/story/questions.ts'
import { storyOf } from '../../../store/story/steps.ts'
import { type LessonMap, lessonMaps, mappedRunSentence } from '../lesson-maps.ts'
import { addressInLesson } from '../page-link.ts'
import { renderOffPage } from '../render-off-page.ts'
import { shownValues, visitRun, type WalkedLesson } from '../walk-lesson.ts'
import {
  markedParagraph,
  noticeParagraph,
  plainParagraph,
  type Slide,
  type SlidePicture,
} from './slide.ts'
import { drawDiagram, PICTURE_SIZE, slidePicture } from './slide-picture.tsx'

/** The state from which a link opens the map. No map is offered at an open question, so it is at a step that asks nothing. */
function originOf({ start, steps }: WalkedLesson, { inputs, named }: LessonMap): AppState {
  const { document } = start
  if (!document) return start
  const walked = steps.find(
    ({ state }) =>
      state.inputs && isSameRun(document, state.inputs, inputs) && !questionHere(state),
  )
  if (walked) return walked.state
  const state = { ...start, inputs, named, main: null, run: null, cursor: BEGIN, storySteps: [] }
  const index = storyOf(state).findIndex((step) => !step.ask && runOfStep(document, step) === named)
  return { ...state, pinned: index }
}

function drawMap(page: MapPage): Promise<SlidePicture> {
  const svg = renderOffPage(<MapSvg page={page} />)
  return slidePicture(svg, svg.getAttribute('aria-label') ?? '')
}

/** Draws the picture on which **Watch it** comes to rest. */
async function drawCase(
  origin: AppState,
  line: MapLine,
  signal: AbortSignal,
): Promise<SlidePicture | null> {
  const { document, authored, annotation, base, inputs, pinned } = origin
  const point = line.windows[0]?.point
  if (!document || !inputs || !point) return null
  const { fault } = point
  const opening = {
    ...{ document, authored, annotation, base },
    inputs: {
      ...inputs,
      interventions: sortedByTime([...inputs.interventions, ...addedAt(point)]),
    },
    step: storyOf(origin)[pinned]?.id,
    watch: formatIntervention(fault),
  }
  // A crash or a partition stays in the picture, whereas a restart or a loss would scroll out of it.
  const lasts = fault.action === 'crash' || fault.action === 'isolate'
  return drawDiagram(await visitRun(opening, signal), lasts ? 'result' : 'entry')
}

const shows = ({ windows }: MapPage, line: MapLine): boolean =>
  windows.some((window) => window.line === line)

const summaryOf = ({ heading, word }: MapLine): string => `${heading} (${word})`

function slidesOfMap(
  map: LessonMap,
  lesson: WalkedLesson,
  site: string,
  signal: AbortSignal,
): Slide[] {
  const origin = { ...originOf(lesson, map), changes: {} }
  const values = shownValues(lesson)
  const { kind, heading, lines, cases } = map
  const urlOf = (line?: MapLine): StudentsAddress => {
    const window = line?.windows[0] ? windowName(line.windows[0]) : null
    return addressInLesson(site, {
      ...origin,
      lecture: null,
      mode: { kind: 'map', of: STORY },
      whatIf: { kind, window },
    })
  }
  const run = mappedRunSentence(map, values)
  const notices = values
    ? [`Shown without **${values}**. The case is about the lesson’s own values.`]
    : []
  const pages = mapPages(map, PICTURE_SIZE)
  const overviews = pages.map((page, i) => {
    const shown = lines.filter((line) => shows(page, line))
    return {
      title: i === 0 ? heading : `${heading} (later in the run)`,
      caption: [
        plainParagraph(run),
        ...shown.map((line) => ({ ...plainParagraph(summaryOf(line)), number: line.number })),
      ],
      notes: [instantsNote(lines) || []].flat(),
      url: urlOf(),
      draw: () => drawMap(page),
    }
  })
  const written = cases.filter(({ line }) => line.windows[0]?.outcome.case !== null)
  return [
    ...overviews,
    ...written.map(
      ({ line, paragraphs }): Slide => ({
        title: `${line.number}. ${withoutMarks(summaryOf(line))}`,
        caption: [
          ...notices.map(noticeParagraph),
          plainParagraph(heading),
          ...paragraphs.map((text) => markedParagraph(text)),
        ],
        notes: [run, `The case covers: ${line.windows.map(describeWindow).join('; ')}.`],
        url: urlOf(line),
        draw: () => drawCase(origin, line, signal),
      }),
    ),
  ]
}

/** None for a lesson without written cases. */
export async function mapSlides(
  lesson: WalkedLesson,
  site: string,
  signal: AbortSignal,
): Promise<Slide[]> {
  const { document, whatIf } = lesson.start
  if (!document?.whatIf) return []
  const maps = await lessonMaps(document, whatIf.kind, signal)
  return maps.flatMap((map) => slidesOfMap(map, lesson, site, signal))
}
