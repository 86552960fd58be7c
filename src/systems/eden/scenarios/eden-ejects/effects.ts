import {
  breaks,
  differs,
  type Effect,
  falls,
  measured,
  rises,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'checkpoint',
    'each',
    [measured('lettersLost'), rises('checkpoints')],
    'The mailbox writes its state to disk before it confirms each delivery. An OK now means that the message is safe, but each delivery waits for the disk.',
  ),
  whenSet(
    'checkpoint',
    'every',
    [rises('lettersLost')],
    'The mailbox comes back from its last checkpoint, so the messages that it has acknowledged since then are lost.',
  ),
  whenSet(
    'checkpoint',
    'every',
    [falls('lettersLost')],
    'The mailbox comes back from its last checkpoint, so only the messages since then are lost.',
  ),
  whenSet(
    'checkpoint',
    'never',
    [falls('checkpoints')],
    'The mailbox keeps its messages only in memory. If its node fails, it is reactivated empty, whatever it has acknowledged.',
  ),
  whenChanged(
    'hosts',
    [stays('lettersLost'), stays('lettersRecovered')],
    'Further nodes hold no replicas of the mailbox. They are only places where it can be reactivated, so what survives depends on the checkpoints, not on the number of nodes.',
  ),
  whenChanged(
    'moveAfter',
    [rises('checkpoints')],
    'A move writes a checkpoint, from which the next node activates the mailbox. The capability names no location, so it still works.',
  ),
  whenSet(
    'failure',
    'crash',
    [rises('lettersLost')],
    'The crash erases H1’s memory. Another node reactivates the mailbox from its last checkpoint, which lacks the later messages.',
  ),
  whenSet(
    'failure',
    'partition',
    [breaks('one-incarnation')],
    'A partition looks like a crash, so another node reactivates the mailbox while H1 is still running it.',
  ),
  whenSet(
    'failure',
    'none',
    [differs('reactivationMs')],
    'H1 keeps the mailbox in memory, so nothing has to be restored from a checkpoint.',
  ),
]
