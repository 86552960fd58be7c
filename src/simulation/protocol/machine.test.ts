import { expect, test } from 'vitest'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { trial } from '../../testing/runs/trial.ts'

function errorOf(statement, parameters) {
  const protocol = `class Peer(Node):
    def start(self):
        self.${statement}
    def on_m(${parameters}):
        pass
`
  return trial(loadDocument({ protocol }, { hosts: HOST_LIMITS.file }, knownNames()).document)
    .summary.error
}

test.each([
  ['send(self.id, "m", sender=1)', 'self, sender, **rest', 'sender'],
  ['send(self.id, "m", **{"source": 1})', 'self, source', 'source'],
  ['set_timer("m", 1, me=1)', 'me, **rest', 'me'],
])('%s fails at its own line', (statement, parameters, field) => {
  expect(errorOf(statement, parameters)).toMatchObject({
    line: 3,
    message: expect.stringContaining(`cannot have the field “${field}”`),
  })
})

test('a field may be called sender if the handler has another name for the sender', () => {
  expect(errorOf('send(self.id, "m", sender=1)', 'self, source, sender')).toBeUndefined()
})
