/** Records the challenges and the exercise that a teacher sets, with students' answers and their marks. */
import Papa from 'papaparse'
import { tryExercise } from '../../../many-runs/marking/new-exercise.ts'
import { Check } from '../../../many-runs/search/check.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { linkOf } from '../../../ui/store/links/link.ts'
import { testPage } from '../../page/page.ts'
import { assignmentFacts, markFacts } from '../assignment-facts.ts'
import { pageAt, stateAt } from '../screen-facts.ts'
import { openFile } from '../sections.ts'
import { CHALLENGE, CRASH, linksOf } from './teaching.ts'

const SOLUTION = `class Client(Node):
    def init(self):
        self.done = False

    def start(self):
        self.send(nodes(Server), "ping")

    def on_pong(self, sender):
        self.done = True

class Server(Node):
    def on_ping(self, sender):
        self.send(sender, "pong")

@eventually
def answered():
    return states(Client)[0].done

run_for(100)
`
const STARTER = SOLUTION.replace('self.send(sender, "pong")', 'pass')

async function assignment(name: string, link: string, answers: Record<string, string>) {
  const rows = Object.entries(answers).map(([who, hash]) => [who, `https://example.org/${hash}`])
  const list = Papa.unparse([['Name', 'Link'], ...rows])
  const facts = assignmentFacts((await stateAt(link)).document)
  return { name, link, facts, answers, list, marks: await markFacts(link, list) }
}

const challengeLinks = (fields: object) => {
  const challenge = { ...CHALLENGE.annotation.challenge, ...fields }
  return linksOf({ ...CHALLENGE, annotation: { ...CHALLENGE.annotation, challenge } })
}

async function attemptAt(link: string, ...faults: object[]): Promise<string> {
  const { state, act } = await pageAt(link, testPage())
  for (const fault of faults) await act(({ intervene }) => intervene(fault))
  return linkOf(state())
}

async function challenge(name: string, fields: object) {
  const { draft, lesson } = await challengeLinks(fields)
  const easier = (await challengeLinks({ ...fields, faults: 2 })).lesson
  const answers = {
    Solved: await attemptAt(lesson, CRASH),
    Wrong: await attemptAt(lesson, { ...CRASH, time: 0 }),
    Untouched: await attemptAt(lesson),
    'Changed the challenge': await attemptAt(easier, CRASH, { ...CRASH, target: 'P2' }),
  }
  return { ...(await assignment(name, lesson, answers)), draft }
}

/** As the dialog “Set as a repair exercise” makes it. */
async function exercise() {
  const given = {
    goal: 'Make the server answer.',
    hint: 'What does the client wait for?',
    locked: ['Client'],
    starter: STARTER,
    holdsAndStalls: true,
    crashesBetweenSends: true,
    lateCopies: true,
  }
  const untried = openFile({ document: { id: 'exercise', protocol: STARTER, exercise: given } })
  const check = async (document) => new Check(document, defaultInputs(document)).result(20)
  const trial = await tryExercise(untried, given, SOLUTION, check)
  if (!trial.ok) throw new Error(trial.sentence)
  const set = { ...untried, exercise: trial.exercise }
  const linkWith = async (protocol: string): Promise<string> => {
    const { state, open } = testPage(libraryDocument)
    await open(openFile({ document: { ...set, protocol } }), { authored: true })
    return linkOf(state())
  }
  const answers = {
    Repaired: await linkWith(SOLUTION),
    Unrepaired: await linkWith(STARTER),
    'Changed a locked class': await linkWith(STARTER.replace('= False', '= True')),
  }
  const entry = await assignment('an exercise', answers.Unrepaired, answers)
  return { ...entry, file: JSON.stringify(set, null, 2) }
}

export async function recordAssignments(): Promise<object[]> {
  const explanation = 'Crash C after the votes, and **before** its decision is sent.'
  return [
    await challenge('a challenge as the form begins it', {}),
    await challenge('a challenge with Show me', { showMe: true, explanation }),
    await challenge('a challenge without Show me', { showMe: false, explanation, fixesSeed: true }),
    await exercise(),
  ]
}
