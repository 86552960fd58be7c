/** How the user’s command ends, and why. */

import type { Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import { argumentsOf, crashAfter, done, failed, waiting } from '../../../analysis/api.ts'

const COMMAND = { label: 'command', plural: 'commands' }

const OMISSIONS: Readonly<Record<string, string>> = {
  names: 'name server',
  terminal: 'terminal',
  files: 'input',
  user: 'identity',
}

export const outcomeName = (outcome: string): string =>
  outcome === 'lost touch' ? 'I/O error' : outcome

/** Declares the command if its program runs on after a crash of the user's machine. */
function describeOrphan(lesson: Lesson, work: WorkDraft, start: LessonRecord): boolean {
  const [exit] = lesson.records('programExited')
  const crash = crashAfter(lesson, start.host, start.index)
  if (!crash || !exit || exit.index < crash.index) return false
  work.because(
    crash,
    crash.host,
    'leaves an orphan',
    `its shell is gone, but nothing stops the program on ${exit.host}`,
  )
  const ending = exit.status === 'well' ? 'finishes' : 'fails'
  work.operation(start, exit, start.host, {
    ...COMMAND,
    ...failed(`orphan ${ending}`, `The program runs on as an orphan, and ${ending}`),
    restsOn: [exit],
  })
  return true
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const texts = lesson.records('change:text')
  const [start, end] = ['command', 'outcome'].map((name) =>
    texts.find((each) => each.name === name),
  )
  const [begun] = lesson.records('programBegun')
  const [exit] = lesson.records('programExited')

  const leaks = lesson
    .processes('execution-manager')
    .some((each) => argumentsOf(lesson, each).afterwards === 'left')
  if (start && !end && describeOrphan(lesson, work, start)) return
  if (exit && leaks)
    work.because(
      exit,
      exit.host,
      'keeps the environment',
      'this faulty program manager frees nothing when a program exits',
    )
  for (const shell of lesson.processes('command')) {
    const omitted =
      begun?.host === start?.host
        ? undefined
        : OMISSIONS[String(argumentsOf(lesson, shell).leftBehind)]
    if (begun && omitted)
      work.because(
        begun,
        begun.host,
        `substitutes its own ${omitted}`,
        `the program’s environment does not name the user’s ${omitted}`,
      )
    const failure = work.statedBy(shell).at(-1)?.at
    let fate: Fate = waiting('the program', 'The command does not end')
    if (end && failure) {
      const result = outcomeName(end.after)

      fate = failed(`fails: ${result}`, `The command fails: ${result}`)
    } else if (start && end) {
      work.timing(
        end,
        shell,
        'has waited for the program',
        `${begun?.host} must first load the program from the file server`,
      )
      const result = omitted ? `uses ${begun?.host}’s ${omitted}` : `completes on ${begun?.host}`
      fate = {
        ...done(result, `The command ${result}${omitted ? ' instead of the user’s' : ''}`),
        isWrong: omitted !== undefined,
      }
    }
    work.operation(start ?? 0, end, shell, {
      ...fate,
      ...COMMAND,
      restsOn: [
        begun,
        exit && work.statedBy(exit.entity)[0]?.at,
        exit,

        failure,
      ],
    })
  }
}
