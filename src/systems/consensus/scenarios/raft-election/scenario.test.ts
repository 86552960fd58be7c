// @slow
import { expect, test } from 'vitest'
import { nowAt } from '../../../../analysis/lesson/figure.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { slidesOf } from '../../../../testing/library/slides.ts'
import { textsOfSlide } from '../../../../testing/library/stage-texts.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { document } from './document.ts'

test.each([3, 5])('an uncontested election among %i servers takes 2(n − 1) messages', (n) => {
  const { trace, summary } = trial(document, { seed: 92, parameters: { servers: String(n) } })
  const delivered = (name) => records(trace, Kind.accepted, name).length
  expect([delivered(/\/request_vote\./), delivered(/\/vote\./)]).toEqual([n - 1, n - 1])
  expect(summary.metrics).toMatchObject({ highestTerm: 1, leadersElected: 1 })
})

test('after its restart, S3 shows its second vote in one run and its saved vote in the other', async () => {
  const texts = await textsOfSlide('raft-election', 'durable')
  const votes = [...texts.matchAll(/S3 \| term 1 \| restarted, \| voted for (S\d)/g)]
  expect(votes.map(([, candidate]) => candidate)).toEqual(['S4', 'S2'])
})

test.each(['split', 'answer to split'])(
  'the page “%s” draws the four requests to the followers',
  async (name) => {
    const { runs } = (await slidesOf(document)).find((each) => each.name === name)
    const [{ model, cursor, step }] = runs
    const now = nowAt(model.trace.prefix(cursor), cursor.time)
    const { messages } = model.figures.get(step.figures[0])(now)
    expect(messages.map(({ from }) => from).toSorted()).toEqual(['S2', 'S2', 'S3', 'S3'])
  },
)

test('the leader’s dots count the votes that arrive after its majority', async () => {
  const { stageAt } = await sandboxRun(document, ['0ms:call:S1:elect', '0ms:delay:S5/vote.1=30ms'])
  const dotsAt = (ms: number) => stageAt(ms, 'S1').filter((text) => /^S\d$/.test(text))
  expect([40, 70].map((ms) => dotsAt(ms).length)).toEqual([4, 5])
})
