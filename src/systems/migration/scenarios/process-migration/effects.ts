import {
  breaks,
  differs,
  type Effect,
  falls,
  follows,
  rises,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'method',
    'freeze-and-copy',
    [breaks('program-kept'), is('happens', 'new-dies')],
    'Stop-and-copy is over sooner, so the program has already been handed over when New crashes. Old no longer has a copy.',
  ),
  whenSet(
    'method',
    'freeze-and-copy',
    [rises('freezeMs')],
    'The program is frozen while its whole memory is copied, and its client waits throughout.',
  ),
  whenSet(
    'method',
    'pre-copy',
    [falls('freezeMs')],
    'Old copies the memory while the program runs, and freezes it only for the pages that have become dirty since the last round.',
  ),
  whenSet(
    'happens',
    'new-dies',
    [differs('runningCopyState'), metricIs('runningCopyState', '=', 'Old')],
    'Until the handover, New holds only copies. The transfer times out, and the program keeps running on Old.',
  ),
  whenSet(
    'happens',
    'new-dies',
    [breaks('program-kept')],
    'The program has already been handed over when New crashes, and Old no longer has a copy.',
  ),
  whenSet(
    'happens',
    'here-lost',
    [rises('sendDelayMs'), metricIs('runningCopyState', '=', 'New')],
    'C misses the new location, so it must time out and search for the program before its request gets through.',
  ),
  whenSet(
    'happens',
    'call-lost',
    [differs('runningCopyState'), metricIs('runningCopyState', '=', 'Old')],
    'Without a reply, Old cannot tell whether New has taken over. It keeps the program frozen until New says that it has not, and then resumes it.',
  ),
  whenSet(
    'happens',
    'dies-in-doubt',
    [breaks('program-kept')],
    'Old cannot learn whether New has taken over. Resuming might run two copies, so it gives the program up.',
  ),
  whenSet(
    'happens',
    'answer-lost',
    [rises('sendDelayMs'), metricIs('runningCopyState', '=', 'New')],
    'The reply to C is lost twice just before the freeze. C times out and repeats its request, which is answered only after the program has moved.',
  ),
  whenChanged(
    'addressSpaceKB',
    [follows('freezeMs'), is('method', 'freeze-and-copy')],
    'The program is frozen for the whole copy, so the freeze grows with its memory.',
  ),
  whenChanged(
    'addressSpaceKB',
    [follows('copySeconds'), is('method', 'pre-copy')],
    'All of the memory must be copied once, but the program runs meanwhile. The freeze depends only on the pages that are still dirty at the end.',
  ),
  whenChanged(
    'dirtyKBps',
    [follows('freezeMs'), is('method', 'pre-copy')],
    'A page that changes during a round must be sent again. The more pages are still dirty when the program is frozen, the longer the freeze lasts.',
  ),
  whenChanged(
    'dirtyKBps',
    [stays('freezeMs'), is('method', 'freeze-and-copy')],
    'The program is frozen during the whole copy, so it changes no page that has been sent.',
  ),
]
