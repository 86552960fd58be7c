import { expect, test } from 'vitest'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { Check } from '../search/check.ts'
import { tryExercise } from './new-exercise.ts'

const solution = `
class Client(Node):
    def init(self):
        self.done = False

    def start(self):
        self.send(nodes(Server), "ping")

    def on_pong(self, sender): self.done = True

class Server(Node):
    def on_ping(self, sender):
        if True:
            self.send(sender, "pong")

@eventually
def answered():
    return states(Client)[0].done

run_for(100)
`
const starter = solution.replace('if True', 'if param("bug", [False, True])')
const check = async (document) => new Check(document, defaultInputs(document)).result(20, 0)

function tried(protocol, own = '', locked = ['Client']) {
  const exercise = { goal: 'Answer.', locked }
  const { document } = loadDocument({ protocol, exercise }, { hosts: HOST_LIMITS.link })
  return tryExercise(document, document.exercise, own, check)
}

test('a starter that passes is refused, also if another value of a parameter would fail', async () => {
  for (const code of [solution, starter.replace('[False, True]', '[True, False]')])
    expect((await tried(code)).sentence).toMatch(/^The starter passes Check.*defaults\.$/)
})

test.each([
  [starter, /“answered” is violated/],
  [solution.replace('run_for(100)', ''), /“run_for\(100\)” is locked/],
  [solution.replace('if True:', 'if True'), /exercise\. Line 13/],
])('a solution that fails is refused with the reason', async (own, reason) => {
  expect((await tried(starter, own)).sentence).toMatch(reason)
})

test('of the solution, only a budget is kept', async () => {
  const costly = solution.replace('if True', 'if [n for n in range(20000)]')
  const { exercise, warnings } = await tried(starter, costly)
  expect(warnings).toEqual([])
  expect(exercise).toEqual({
    goal: 'Answer.',
    starter,
    locked: ['Client'],
    budget: exercise.budget,
  })
  expect(exercise.budget).toBeGreaterThanOrEqual(400_000)
  expect((await tried(starter, solution)).exercise.budget).toBe(200_000)
})

test('it warns of empty answers that pass', async () => {
  expect((await tried(starter, '', [])).warnings).toContain(
    'An answer that only sets self.done = True passes.',
  )
  const vacuous = starter.replace('states(Client)[0].done', 'sent("ping") == sent("pong")')
  expect((await tried(vacuous, '', [])).warnings).toEqual([
    'An answer that does nothing passes.',
    'An answer that does nothing in Client passes.',
  ])
})
