/** Record kinds of systems/script. */
import { entity, oneOf, point, stored, text } from '../../simulation/trace/declaration.ts'

export const SHOWN_AS = ['row', 'status', 'bar'] as const

export const records = {
  messagePosted: point(3900, 'message', 'the message', {
    recipient: entity('a process or group'),
    message: text('its name and values'),
  }),
  messageTaken: point(3901, 'message', 'the message', {
    recipient: entity(),
    message: text('its name and values'),
  }),
  waitTimedOut: point(3902, 'message', 'process whose `take` or `receive` timed out'),
  variableSaved: point(3903, 'message', 'process', {
    assignment: stored(text('`name = value`'), 'b'),
  }),
  scriptMarked: point(3904, 'message', 'process', {
    label: stored(text('the text of its `mark`'), 'b'),
  }),
  scriptShows: point(3905, 'message', 'process', {
    display: oneOf(SHOWN_AS),
    label: text('the variable, or for a bar the status'),
  }),
  scriptFailed: point(3906, 'message', 'process', { error: stored(text(), 'b') }),
}

export const datagrams = { POST: 190 } as const
