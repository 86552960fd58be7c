/** What a scenario with a text holds. It has only the author's words, so it outlasts changes to results, outcomes and headings. */
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseText } from '../../scenario/text/parse.ts'
import type { ResolvedRun } from '../../scenario/text/resolved-text.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import type { PictureRun } from '../../ui/drawing/picture/moment.ts'
import { linesHere } from '../../ui/experimenting/sandbox/scenario-lines.ts'
import type { AppState, RunView } from '../../ui/store/app-state.ts'
import { replayEndNs, startOfReplay } from '../../ui/store/modes/replay.ts'
import { pictureRuns } from '../../ui/store/pictures/step-focus.ts'
import { stepHere } from '../../ui/store/story/steps.ts'
import { testPage } from '../page/page.ts'
import { command } from '../runs/command.ts'
import { recordsHash } from './corpus.ts'
import { scenarioFactsOf } from './own-scenario-facts.ts'
import { pageAt } from './screen-facts.ts'

/** The entries of the `hide` lines for which the picture leaves out a machine or a message. */
function hiddenIn({ model, step }: PictureRun, text: string): string[] {
  const { plan } = step.show
  const machines = model.cards.filter(({ host }) => plan.omittedHosts.includes(host))
  const messages = model.unfolded.all.filter((item) => item.type === 'message' && !plan.draws(item))
  return parseText(text).hidden.filter(
    (entry) =>
      machines.some(({ name }) => name === entry) ||
      messages.some(({ label }) => label.startsWith(entry)),
  )
}

const runFactsOf = ({ inputs, summary }: RunView, { lines, endNs }: ResolvedRun): object => ({
  seed: inputs.seed,
  actions: inputs.interventions.map(formatIntervention),
  records: recordsHash(summary.fingerprint),
  instants: lines.map(({ ns, missing }) => (missing === undefined ? ns : null)),
  endNs,
})

export function textFactsOf(state: AppState) {
  const { text, main, compared } = state.ownScenario.resolved
  const { title, instructions, machines, didNotApply } = scenarioFactsOf(state)
  const pictures = pictureRuns(state)
  return {
    title,
    instructions,
    machines,
    didNotApply,
    captions: linesHere(state).map(({ caption }) => caption),
    run: runFactsOf(state.run, main),
    compared: state.comparison ? runFactsOf(state.other, compared) : null,
    pictures: pictures.map((picture) => ({
      hidden: hiddenIn(picture, text),
      setupEndNs: picture.model.trace.setupEndNs,
    })),
    replay: { fromNs: startOfReplay(state).time, toNs: replayEndNs(state) },
  }
}

/** Presses Next through a lecture's own pages. A comparison is one page, which holds the scenario itself. */
export async function pagesOf(link: string, count: number): Promise<object[]> {
  const { state, act, finish } = await pageAt(link, testPage())
  const pages = []
  while (pages.length < count) {
    if (pages.length > 0) await finish(act(({ storyStep }) => storyStep(1)))
    const { ownScenario, cursor, run } = state()
    pages.push(
      ownScenario
        ? textFactsOf(state())
        : {
            title: stepHere(state()).title,
            time: cursor.time,
            records: recordsHash(run.summary.fingerprint),
            setupEndNs: pictureRuns(state())[0].model.trace.setupEndNs,
          },
    )
  }
  return pages
}

const printedRun = ({ fingerprint, lines, finalMs }): object => ({
  records: recordsHash(fingerprint),
  lines: lines.map(({ line, atMs }) => ({ line, atMs })),
  finalMs,
})

/** What `run --file` prints for a text. */
export async function printedFor(text: string): Promise<object> {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'one-machine-'))
  const file = join(folder.path, 'scenario.txt')
  writeFileSync(file, text)
  const { status, out, err } = await command('run', '--file', file).finally(folder.remove)
  if (status > 1) throw new Error(`A text does not run: ${err}`)
  const { compared, ...run } = JSON.parse(out)
  return { status, run: printedRun(run), compared: compared ? printedRun(compared) : null }
}
