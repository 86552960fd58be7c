// @slow
// A program can print any words, and a line can mention any command. Neither may change what the pictures say has happened.
import { expect, test } from 'vitest'
import { fault, modelOf, type } from '../../../testing/page/session-chart.ts'
import { session, typed } from '../../../testing/shell/session.ts'
import { captionAt } from './captions.ts'
import { jobsOf } from './jobs.ts'

const marksOf = ({ unfolded }) =>
  unfolded.all
    .filter(({ type, label }) => type === 'mark' && label.startsWith('fails:'))
    .map(({ node, label }) => `${node.name} ${label}`)
const lastCaption = (model) => captionAt(model, model.trace.length)
const after = (line: string, parameters = {}) => modelOf([type(100, line)], parameters)

test('a failure is marked only if a program has met it', async () => {
  expect(marksOf(await after('echo No quorum; echo Locked by a transaction'))).toEqual([])
  const down = [fault(300, 'crash', 'F1'), fault(300, 'crash', 'F2')]
  for (const line of ['cat main.c', 'cat main.c @ P1', 'begin; cat main.c', 'cd src'])
    expect(marksOf(await modelOf([...down, type(400, line)])), line).toEqual([
      'W1 fails: no quorum',
    ])
})

test('a job ends as its leader says, whatever it prints', async () => {
  const model = await after("echo '[1] Exit 3  x' &")
  expect(jobsOf(model.trace).map(({ notice }) => notice.status)).toEqual([0])
})

test.each([
  ["echo 'false: disk on fire'; false", /has failed on W1\.$/],
  ["echo 'File too large'; false", /has failed on W1\.$/],
  ['echo a \\&', /has finished on W1/],
  ['seq 3000 > big', /File too large\. A file holds at most 8 KB/],
])('the caption after “%s” is true', async (line, caption) => {
  expect(lastCaption(await after(line))).toMatch(caption)
})

test('a kill is told wherever it stands in its line', async () => {
  const model = await modelOf([type(100, 'sleep 9 @ P1 &'), type(900, 'cd /; kill %1')])
  expect(lastCaption(model)).toContain('has killed the job with one multicast')
})

test('only make is shown as a build', async () => {
  const { sections } = await after('echo make | sort | wc')
  expect(sections.map(({ figure }) => figure)).not.toContain('activity')
})

test('a multicast is quoted by the text that it carries', async () => {
  const model = await modelOf([
    type(100, 'group join g P1'),
    type(400, 'group send g -a hello'),
    type(800, "group send -a g ' hi'"),
  ])
  const at = (ms: number) => captionAt(model, model.trace.firstAt(ms * 1e6))
  expect([at(790), lastCaption(model)]).toEqual([
    expect.stringContaining('received “-a hello”'),
    expect.stringContaining('received “ hi”'),
  ])
})

test('only make retries a recipe', () => {
  const { summary } = session([typed(1, "echo '(retry)'")])
  expect(summary.metrics).toMatchObject({ commandsRun: 1, recipesRetried: 0 })
})

test('a line keeps its colons in a caption and on its bar', async () => {
  const model = await after('echo note: 12:30 @ P1')
  expect(lastCaption(model)).toContain('“echo note: 12:30 @ P1”')
  expect(model.unfolded.all.map(({ label }) => label)).toContain('job “echo note: 12:30 @ P1”')
})
