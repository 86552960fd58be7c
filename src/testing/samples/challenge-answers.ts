/**
 * Makes challenges with changed parameters in the page, and answers them there. In the checkouts of 1.6.0 and 1.7.0, this code made
 * fixtures/released-answers.json.
 */
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { ChallengePane } from '../../ui/lesson/challenge/challenge-pane.tsx'
import { linkOf } from '../../ui/store/links/link.ts'
import '../../ui/store/links/own-document.ts'
import { finishDraft } from '../../ui/store/story/annotating.ts'
import { pageUser, userOf } from '../page/page-user.ts'

interface Task {
  readonly lesson: string
  readonly parameters: Readonly<Record<string, string>>
  /** The goal is that this metric stays below `value`. */
  readonly metric: string
  readonly value: string
  /** The machines that each student crashes. */
  readonly crashes: readonly string[]
}

export interface AnsweredTask {
  readonly teacher: string
  /** `isSolved` is the verdict that the student saw. */
  readonly answers: Record<string, { readonly link: string; readonly isSolved: boolean }>
}

export const TASKS: Readonly<Record<string, Task>> = {
  'fewer machines': {
    ...{ lesson: 'raft-election', parameters: { servers: '3' } },
    ...{ metric: 'leadersElected', value: '1' },
    crashes: ['', 'S1', 'S5', 'S1 S2', 'S1 S2 S3', 'S3 S4 S5'],
  },
  'more machines': {
    ...{ lesson: 'paxos', parameters: { acceptors: '5' } },
    ...{ metric: 'values_chosen', value: '1' },
    crashes: ['', 'A1', 'A5', 'A1 A2', 'A1 A2 A3', 'A3 A4 A5'],
  },
  'the same machines': {
    ...{ lesson: 'paxos', parameters: { quorum: '1' } },
    ...{ metric: 'values_chosen', value: '1' },
    crashes: ['', 'A1 A2', 'A1 A2 A3'],
  },
  'a goal that the former run reaches untouched': {
    ...{ lesson: 'mutual-exclusion', parameters: { n: '5' } },
    ...{ metric: 'entered', value: '10' },
    crashes: ['', 'P1'],
  },
}

/** Leaves out the answers that crash a machine which the student does not see. */
export async function answerTask({
  lesson,
  parameters,
  crashes,
  ...goal
}: Task): Promise<AnsweredTask> {
  const challenge = { goal: 'Stop it.', hint: '', faults: 3, actions: ['crash'], is: '<', ...goal }
  const author = await userOf(lesson, {
    inputs: { ...defaultInputs(libraryDocument(lesson)), parameters },
    annotation: { title: '', steps: [], takeaway: '', challenge },
  })
  await author.act(() => {
    if (!finishDraft(author.store)) throw new Error(author.state().notice.sentence)
  })
  const task: AnsweredTask = { teacher: linkOf(author.state()), answers: {} }
  for (const names of crashes) {
    const { follow, act, state, text } = pageUser()
    await follow(task.teacher)
    const targets = names.split(' ').filter(Boolean)
    const machines = state().run.setup.hosts.map(({ name }) => name)
    if (!targets.every((name) => machines.includes(name))) continue
    for (const target of targets)
      await act((s) => s.intervene({ time: 0, action: 'crash', target }))
    const isSolved = text(ChallengePane).includes('✓ Solved')
    task.answers[names || 'untouched'] = { link: linkOf(state()), isSolved }
  }
  return task
}
