/** Record kinds of protocols that are written in Python. */
import { entity, flag, number, point, stored, text } from '../../simulation/trace/declaration.ts'

export const records = {
  handlerRan: point(4000, 'message', 'host', {
    handler: text('such as `on_prepare`; `start` at a boot'),
    message: entity('the message that it handles, -1 for none'),
  }),
  linesExecuted: point(4001, 'signal', 'host: its handler has returned', {
    values: text(
      'the variables that it changed, as a JSON object of their `repr`, with null for one that no longer exists',
    ),
    lines: stored(text('line numbers with commas between them, in the order first reached'), 'b'),
  }),
  messageSent: point(4002, 'message', 'frame', {
    message: text('its name'),
    fields: text("such as `ballot=11, value='X'`"),
  }),
  messageAddressed: point(4003, 'signal', 'frame', {
    line: number('of the call of `send`'),
    receivers: text('their names, with commas between them'),
  }),
  messageUnsent: point(4010, 'signal', 'host: it crashes before these copies leave', {
    label: text(),
    receivers: stored(text('their names, with commas between them'), 'b'),
  }),
  nodeMarked: point(4004, 'message', 'host', {
    label: text('the text of `self.mark` or `print`'),
    tone: text(),
  }),
  nodePaused: point(4005, 'transaction', 'host', { isPaused: flag('false when it resumes') }),
  linkChanged: point(4020, 'transaction', 'the main network', {
    link: text('`A,B` for both directions, or `A@B` for the messages from A to B'),
    isUp: flag('false when it fails'),
  }),
  clockDrifted: point(4021, 'transaction', 'host', { ppm: number('negative if it is slow') }),
  clockJumped: point(4022, 'transaction', 'host', { us: number('negative if it goes back') }),
  protocolFailed: point(4006, 'transaction', 'host, or the run for an error in an invariant', {
    line: number(),
    error: text(),
  }),
  messageDrawn: point(4007, 'signal', 'frame', { tone: text(), label: text() }),
  cardDrawn: point(4008, 'signal', 'host', { rows: stored(text('as JSON'), 'b') }),
  figureDrawn: point(4009, 'signal', 'run', { figure: text('its name'), data: text('as JSON') }),
}
