import { expect, test } from 'vitest'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { HOST_LIMITS, loadDocument } from '../../../scenario/document/loading/load.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { explanationHere } from '../../store/changes/experiment.ts'
import { showExperimentStep } from '../../store/playback/experiment-playback.ts'
import { ExperimentPager } from './experiment-pane.tsx'

const protocol = `
class Server(Node):
    def init(self):
        self.table = {}
    def on_put(self, sender):
        self.table["x"] = 1
        self.send(sender, "done")
    def on_get(self, sender):
        self.send(sender, "value", x=self.table["x"])
class Client(Node):
    def start(self):
        self.send(nodes(Server), "put")
    def on_done(self, sender):
        self.set_timer("read", 20)
    def on_read(self):
        self.send(nodes(Server), "get")
    def on_value(self, sender, x):
        pass
`

test('above the causes of an error, the pager gives no number that could pass for their count', async () => {
  const user = pageUser({ plays: false })
  await user.open(loadDocument({ protocol }, { hosts: HOST_LIMITS.file }).document)
  await user.act((s) => s.intervene(parseFault('10ms:reboot:S')))
  const { steps, title } = explanationHere(user.state())
  expect(title).toMatch(/^The code has an error/)
  expect(steps.at(-1).causes.length).toBeGreaterThan(steps.length)
  await user.act(() => showExperimentStep(user.store, 0, 'jump'))
  expect(user.text(ExperimentPager)).toContain(`Step 1 of ${steps.length}`)
  await user.act(() => showExperimentStep(user.store, steps.length - 1, 'jump'))
  expect(user.text(ExperimentPager)).toBe('Back\nResultNext\n')
})
