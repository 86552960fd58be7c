/** `strong`: decided or busy. `pending`: waiting or tentative, drawn dashed. `muted`: idle. */
export const TONES = [
  'plain',
  'strong',
  'pending',
  'muted',
  'request',
  'reply',
  'group',
  'loss',
  'timer',
] as const

/** The colours of the workstations after the first, whose work is `strong`. Authors cannot choose them. */
export const OWNER_TONES = ['owner2', 'owner3', 'owner4'] as const

export type Tone = (typeof TONES)[number] | (typeof OWNER_TONES)[number]
