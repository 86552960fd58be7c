import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Remote login connects a terminal to one host, on which all the user’s programs are expected to run. In a distributed system, the editor, the mailer and the next command may each run on a different machine. They all need the one keyboard, and passing every key through a login host makes them all depend on it.',
  prerequisites:
    'A client sends a request and is blocked until the server replies. A server may hold several requests, and answer them in any order. To echo a key means to show its character on the screen.',
  readFirst: ['message-exchange'],
  assumptions:
    'The programs read whole lines, and do not need to see each key. The saving in frames depends on that. All machines are on one local network, which loses no frames in the lesson’s runs. The workstation itself does not crash.',
  history:
    'The networks of the 1970s were built around connections, which suited remote login and file transfer. V made the display a server, and its window system W led to the X Window System, described in 1986. Mullender’s survey of 1988 suggests the same for the terminal, because each of a user’s commands may run on a different machine.',
  questions: [
    {
      question: 'Why does remote login not echo the keys locally?',
      answer:
        'Only the program knows what a key should do. A password must not be shown, and a screen editor may treat a letter as a command. Remote echo handles all such cases in one way. A terminal server needs a special mode for them, and if a program asks for every key separately, the saving in frames is lost.',
    },
    {
      question: 'Could the program not draw the screen itself, and send pixels?',
      answer:
        'It could, and W would then need to know nothing about lines or programs. But every key still makes a round trip, and now brings back a bitmap instead of a character. In this model, a line then takes 200 frames.',
      step: 'relay',
      suggestion: { label: 'Send bitmaps back instead', set: { style: 'bitmap' } },
      facts: [metricIs('framesPerLine', '=', 200)],
    },
    {
      question: 'Does local echo matter on a fast network?',
      answer:
        'Here it hardly does for the user: a remote echo takes about {metric:echoP95Ms@login}, and a local one about {metric:echoP95Ms@server}. But a remote echo also waits for a busy host or a long-distance link, whereas a local echo depends only on the workstation.',
    },
  ],
  readings: [
    cite('scheifler1986', 'Its designers explain why the display is a server.'),
    cite('mullender1988', 'It suggests the design of this lesson.'),
  ],
}
