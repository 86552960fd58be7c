/** Record kinds of systems/script. */
import { ENTITY, type KindTable, NUMBER, oneOf, STRING } from '../../trace/kind-table.ts'

export const SHOWN_AS = ['row', 'status', 'bar'] as const

export const records = {
  messagePosted: [3900, 'point', 'message', ENTITY, STRING], // entity the message; a entity: the receiving process or group; b string: its name and values
  messageTaken: [3901, 'point', 'message', ENTITY, STRING], // entity the message; a process that takes it; b string: its name and values
  waitTimedOut: [3902, 'point', 'message'], // entity process whose `take` or `receive` timed out
  variableSaved: [3903, 'point', 'message', NUMBER, STRING], // entity process; b string: `name = value`
  scriptMarked: [3904, 'point', 'message', NUMBER, STRING], // entity process; b string: the text of its `mark`
  scriptShows: [3905, 'point', 'message', oneOf(SHOWN_AS), STRING], // entity process; a 0 row, 1 status, 2 bar; b string: the variable, or for a bar the status
  scriptFailed: [3906, 'point', 'message', NUMBER, STRING], // entity process; b string: the error
} as const satisfies KindTable

export const datagrams = { POST: 190 } as const
