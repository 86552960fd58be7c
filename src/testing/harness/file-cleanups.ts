/** A fixture adds what must be undone when the test file ends, because the next file shares its modules. */
export const fileCleanups = new Set<() => void>()
