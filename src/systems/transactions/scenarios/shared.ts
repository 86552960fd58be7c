/** What the scenarios of atomic commit share. */
import type { Parameter } from '../../../document/document.ts'
import { choiceParameter, type Outcome } from '../../../document/shorthand.ts'

export const fanOutParameter = (
  description = 'Whether the coordinator waits for each participant’s reply before it calls the next.',
): Parameter =>
  choiceParameter('fanOut', 'Participants are called', {
    description,
    values: { sequential: 'one after another', parallel: 'in parallel' },
    added: ['fanOut'],
  })

/** What a lesson says when a fault breaks an assumption. */
const LIMITS: Readonly<Record<string, readonly [title: string, text: string]>> = {
  'log-record-lost': [
    'A log record is lost',
    'A disk fault destroyed a forced record. The protocol is only as reliable as its logs, which belong on **stable storage**.',
  ],
  'disk-lost': [
    'A log disk fails',
    'A site that cannot write its log cannot finish the transaction. Logs belong on **stable storage**.',
  ],
  'no-quorum': [
    'Too few participants are left',
    'Three-phase commit can finish without the coordinator only if a **quorum** of participants can reach each other.',
  ],
  'host-down': [
    'A crash blocks the transaction',
    'A machine that is needed for the decision is still down at the end of the run. A site that has voted YES may not decide alone, so it keeps its locks.',
  ],
  partitioned: [
    'A partition blocks the transaction',
    'The network is still split at the end of the run. A site that has voted YES and cannot learn the decision keeps its locks.',
  ],
  'process-gone': [
    'A killed process blocks the transaction',
    'The machine is up, but nothing restarts the process. Recovery from the log happens only at a reboot.',
  ],
  'inquiries-stopped': [
    'The participants have stopped asking',
    'The outage outlasted their retry limit of one hour. They stay **in doubt** until an operator steps in.',
  ],
}

/** `blocking` is the lesson that explains a blocked transaction. */
export const limitOutcomes = (blocking?: string): readonly Outcome[] =>
  Object.entries(LIMITS).map(([limit, [title, text]]) => {
    const lesson = limit.endsWith('-lost') ? 'stable-storage' : blocking
    return {
      when: [{ occurs: { kind: 'limit', where: { limit } } }],
      title,
      text,
      ...(lesson ? { lesson } : {}),
    }
  })
