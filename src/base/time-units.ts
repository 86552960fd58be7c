/** Simulated time is counted in whole nanoseconds. */
export const NS_PER_US = 1e3
export const NS_PER_MS = 1e6
export const NS_PER_SECOND = 1e9
export const MS_PER_SECOND = 1e3

/** Milliseconds as whole nanoseconds. */
export const fromMs = (ms: number): number => Math.round(ms * NS_PER_MS)
