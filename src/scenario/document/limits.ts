/** The limits on the size of a document and of its numbers. */
export const LIMITS = {
  switches: 24,
  /** Enough for the names of all machines of the whole system. */
  valueCharacters: 1300,
  effects: 64,
  titleCharacters: 80,
  protocolCharacters: 100_000,
  constraints: 16,
  checks: 32,
  assertions: 16,
  networks: 128,
  processors: 64,
  hostParts: 256,
  processParts: 512,
  count: 1024,
  interventions: 64,
  /** The user's operations and faults in one run. */
  actions: 200,
  /** Seconds of watching. */
  sandboxSeconds: 900,
  horizonNs: 6 * 3600e9,
  /** Of a run that is drawn or explained beside others. */
  records: 8_000_000,
  sandboxButtons: 3,
  ties: 3,
  /** The patterns of one picture or tie. */
  highlights: 16,
  /** Of one role. */
  rules: 24,
  storySteps: 40,
  predictions: 12,
  noteCharacters: 1500,
  figures: 40,
  sweeps: 8,
  sweepValues: 64,
  seeds: 100,
  metres: 1_000_000,
  frameBytes: 65_535,
  milliseconds: 1e9,
  accessMs: 1000,
  blockBytesMin: 128,
  blockBytesMax: 32_768,
  disks: 8,
  decayPerDay: 1e6,
  files: 30_000,
  filePages: 2000,
} as const

/** Large enough for a document that holds a makefile. */
export const DOCUMENT_BYTES_MAX = 1024 * 1024
