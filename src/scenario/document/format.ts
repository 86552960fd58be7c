/**
 * The number that scenario files and annotations are stored with. src/sharing/upgrade converts those with a lower one as they are read.
 * Release 1.10.0 is the first to write format 2. Once that is released, the next conversion must raise the number, and name its release here.
 */
export const FORMAT = 2
