/**
 * Throughput of short and long frames together, Mb/s: for none to eight long frames in eight, the band in which the
 * labels of the published curve stand.
 */
export const MIX_BANDS: readonly (readonly [from: number, to: number])[] = [
  [8, 8.5],
  [8.5, 9],
  [9, 9.5],
  [9, 9.5],
  [9, 9.5],
  [9, 9.5],
  [9.5, 10],
  [9.5, 10],
  [9.5, 10],
]
