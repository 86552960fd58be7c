/** Why a directory server refuses something: the text of the reply. */
export const Refused = {
  waits: 'waits for its partner',
  noSuchName: 'no such name',
  changed: 'it has changed',
  inDoubt: 'perhaps already done',
  tooMany: 'too many names',
  notDone: 'not done',
  busy: 'busy',
  behind: 'behind',
  catchingUp: 'catching up',
} as const
