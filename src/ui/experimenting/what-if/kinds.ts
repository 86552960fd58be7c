import type { FaultKind } from '../../../scenario/document/fault-kinds.ts'

/** The map's heading. */
export const KIND_QUESTIONS: Readonly<Record<FaultKind, string>> = {
  crash: 'What if a machine crashes?',
  reboot: 'What if a machine restarts?',
  isolate: 'What if a machine is cut off?',
  lose: 'What if a message is lost?',
}

/** The buttons' short forms, which follow the words “What if”. */
export const KIND_WORDS: Readonly<Record<FaultKind, string>> = {
  crash: 'it crashes',
  reboot: 'it restarts',
  isolate: 'it is isolated',
  lose: 'a message is lost',
}
