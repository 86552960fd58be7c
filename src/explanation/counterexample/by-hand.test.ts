// @slow
import { expect, test } from 'vitest'
import { explanationOf } from '../../cli/explain.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { defaultInputs } from '../../scenario/runner/run.ts'

const load = (protocol) =>
  loadDocument({ protocol }, { hosts: HOST_LIMITS.file }, knownNames()).document
async function told(document, entries, parameters = {}) {
  const inputs = { ...defaultInputs(document), parameters, interventions: entries.map(parseFault) }
  return (await explanationOf(document, inputs)).steps.map(({ text }) => text).join('\n')
}

const JOBS = `
class Client(Node):
    @operation
    def launch(self, job):
        self.send(nodes(Worker), "run", job=job)
class Worker(Node):
    def init(self):
        self.jobs = []
    def on_run(self, sender, job):
        self.because(f"starts {job}", "it was asked to")
        self.jobs.append(job)
@always
def once():
    return all(len(w.jobs) < 2 for w in states(Worker))
`

test.each(['q1', '**y**', '2***3'])('a call of launch %s is told as typed', async (job) => {
  const story = await told(load(JOBS), [`5ms:call:C:launch ${job}`, '6ms:duplicate:C/run.1'])
  expect(story).toContain(`Asked for “launch ${job}”, C sends RUN(job='${job}') to W`)
  expect(story).toContain(`W adds '${job}' to its jobs`)
  expect(story).toContain(`W starts ${job}, because`)
  expect(story).not.toMatch(/timer|\u2060/)
})

test('a lesson’s causes keep the asterisks of an argument', async () => {
  const entries = ['5ms:call:P1:propose **y**']
  const story = await told(libraryDocument('paxos'), entries, { byHand: 'on' })
  expect(story).toContain('**y**')
  expect(story).not.toMatch(/(?<![\w*])y\b|\u2060/)
})

/** The server drops a request that overtakes its setup. Then much else happens, which changes what the goal reads. */
const stuck = (goal) => `
class Client(Node):
    def init(self):
        self.state = {"answered": False, "beats": 0}
    def start(self):
        self.send(nodes(Server), "open")
        self.send(nodes(Server), "request")
        self.set_timer("beat", 10)
    def on_beat(self):
        self.state["beats"] += 1
        self.send(nodes(Peer), "a")
        self.set_timer("beat", 10)
    def on_reply(self, sender):
        self.state["answered"] = True
        record("replies", 1)
class Server(Node):
    def init(self):
        self.is_open = False
    def on_open(self, sender):
        self.is_open = True
    def on_request(self, sender):
        if self.is_open:
            self.send(sender, "reply")
class Peer(Node):
    count = 3
    def init(self):
        self.seen = 0
    def on_a(self, sender):
        self.seen += 1
@eventually
def answered():
    return ${goal}
faults(reordering=True)
run_for(1005)
`

test.each(['states(Client)[0].state["answered"]', 'len(history("replies")) > 0'])(
  'the goal %s is stuck at the handler that did nothing',
  async (goal) => {
    const story = await told(load(stuck(goal)), ['0ms:delay:C/open.1=5ms'])
    expect(story).toContain(
      'On REQUEST from C, S changes nothing. It sends nothing, because “self.is_open” is false (line 22).',
    )
  },
)
