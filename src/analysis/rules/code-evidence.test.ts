// @slow
import { expect, test } from 'vitest'
import { ruleTextWarnings } from '../../explanation/warnings/rule-texts.ts'
import {
  decision,
  executing,
  handling,
  inARow,
  rule,
  sending,
} from '../../scenario/document/authoring/rule-parts.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { exampleOf } from '../../scenario/document/rules/rule-runs.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { trial } from '../../testing/runs/trial.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { followingsOf } from './followings.ts'

const protocol = `class Server(Node):
    count = 2
    def finish(self):
        """It sets self.x = 3."""
        self.x = 3
    def start(self):
        self.x = "#1"
        self.y = 0
        self.send(self.receivers(), "ping")
        self.x = 2
        self.send(others(self), "pong")
        self.because("ends", "all is sent")
        self.finish()
    def receivers(self):
        self.because("begins", "it is time")
        return others(self)
    def on_ping(self, sender):
        pass
    def on_pong(self, sender):
        pass
`
const load = (file) => loadDocument(file, { hosts: HOST_LIMITS.library })

function withEvidence(byId) {
  const rules = Object.entries(byId).map(([id, each]) => rule(id, 'Act.', { evidence: [each] }))
  return load({ protocol, rules: { roles: [{ name: 'A server', machines: ['S1'], rules }] } })
}

const followed = async (document, inputs) =>
  followingsOf(await loadLessonModel(trial(document, inputs)))

/** Every line gets a comment that repeats it, and another line before it. */
const withComments = (file) =>
  load({ ...file, protocol: file.protocol.replace(/^(?!.*""")(.+)$/gm, '# Course 101\n$1  # $1') })
    .document

test('the rules of one handler are followed in the order of its code', async () => {
  const { document } = withEvidence({
    three: executing('self.x = 3'),
    ends: decision('ends'),
    pong: sending('pong'),
    two: executing('self.x = 2', 'self.x = 3'),
    ping: { message: 'PING' },
    begins: decision('begins'),
    one: inARow('self.x = "#1"', 'self.y = 0'),
    start: handling('start'),
    apart: inARow('self.x = 2', 'self.x = 3'),
    reversed: executing('self.x = 3', 'self.x = 2'),
    excluded: { ...handling('start'), unless: executing('self.x = 2') },
  })
  const ids = (await followed(document)).map((each) => each.rule)
  expect(ids.join(' ')).toBe('start one begins ping two pong ends three')
})

test.each([
  ['self.finnish()', /executes\[0\]: .* has it 0 times; the nearest is self.finish\(\)/],
  ['self.x =', /executes\[0\]: .* has it 3 times; quote more of it/],
])('the piece “%s” is refused', (piece, refusal) => {
  expect(withEvidence({ act: executing(piece) }).sentence).toMatch(refusal)
})

test('an author’s own line numbers work, with a warning', async () => {
  const { document } = withEvidence({ act: { kind: 'linesExecuted', where: { lines: '*,10,*' } } })
  expect(await followed(document)).toHaveLength(1)
  expect(ruleTextWarnings(document)).toMatchObject([{ says: expect.stringContaining('executes') }])
})

test.each([
  ['raft-election', 'adopt'],
  ['raft-log', 'step-back'],
])('comments in a file of %s change no tag', async (id, example) => {
  const file = libraryDocument(id)
  const inputs = exampleOf(file, example)
  const before = await followed(file, inputs)
  expect(before.map((each) => each.rule)).toContain(example)
  expect(await followed(withComments(file), inputs)).toEqual(before)
})
