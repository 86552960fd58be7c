/** The version that scenario files and annotations are stored with. src/upgrade converts the earlier ones as they are read. */
export const FORMAT = 2
