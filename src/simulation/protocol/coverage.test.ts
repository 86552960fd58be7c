import { expect, test } from 'vitest'
import { Check } from '../../many-runs/search/check.ts'
import { sumOfTallies } from '../../many-runs/search/results/check.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { defaultInputs } from '../../scenario/runner/run.ts'
import { trial } from '../../testing/runs/trial.ts'

const protocol = `class Client(Node):
    def start(self):
        self.tries = 0
        self.on_retry()
    def on_retry(self):
        """Asks again."""
        self.tries += 1
        print("try", self.tries)
        self.send(nodes(Server), "ping")
        self.set_timer("retry", 10)
    def on_pong(self, sender):
        self.cancel_timer("retry")
        if self.tries > 1000:
            self.tries = 0
    def unused(self):
        return 1
class Server(Node):
    def on_ping(self, sender):
        if self.now() > 9:
            print("late")
        self.send(sender, "pong")
def is_sane(client):
    if client.tries < 0:
        return False
    return True
@always
def sane():
    return is_sane(states(Client)[0])
@sometimes
def retried():
    return states(Client)[0].tries > 1
faults(loss=True)
run_for(60)
`
const { document } = loadDocument({ protocol }, { hosts: HOST_LIMITS.file }, knownNames())
const check = () => new Check(document, defaultInputs(document))

test('the lines that no run executes are those of handlers, however the runs are divided', () => {
  const { linesNeverRun, examples } = check().result(40)
  expect(linesNeverRun).toEqual([14, 16])
  const tallies = Array.from({ length: 40 }, (_, index) => {
    const own = check()
    own.attempt(index)
    return own.tally
  })
  expect(tallies.some((each) => each.linesNeverRun.includes(20))).toBe(true)
  expect(tallies.toReversed().reduce(sumOfTallies)).toMatchObject({ linesNeverRun, examples })
})

test('a goal’s example reaches it as an ordinary run, whose printed lines are listed', () => {
  const { time, ...inputs } = check().result(40).examples.retried
  expect(trial(document, inputs).summary.printed).toContainEqual(
    expect.objectContaining({ time, node: 'C', text: 'try 2' }),
  )
})
