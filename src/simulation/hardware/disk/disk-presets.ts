/** Disk models, each with the source of its figures. */
export interface DiskPreset {
  readonly name: string
  readonly label: string
  readonly cylinders: number
  readonly heads: number
  readonly sectorsPerTrack: number
  readonly sectorBytes: number
  readonly rotationNs: number
  /** Controller overhead before the seek. */
  readonly controllerNs: number
  /** A seek takes the settling time plus a time for each cylinder crossed. */
  readonly settleNs: number
  readonly nsPerCylinder: number
  /** A constant access time, or null to simulate the seek and the rotation. */
  readonly accessNs: number | null
  readonly source: string
  /** Provenance code; see analysis/wording/provenance.ts. */
  readonly tag: string
}

const GEOMETRY = {
  heads: 10,
  sectorsPerTrack: 32,
  sectorBytes: 512,
  // 3,600 revolutions a minute.
  rotationNs: 16_666_667,
} as const

const ARM: DiskPreset = {
  name: 'arm',
  label: 'Disk with an arm, 16 ms for 512 bytes',
  ...GEOMETRY,
  cylinders: 400,
  controllerNs: 300_000,
  settleNs: 3_000_000,
  nsPerCylinder: 30_000,
  accessNs: null,
  source:
    'our choice: 512 bytes anywhere in 15 to 20 ms, as the disks of the sequential-read measurements (SOSP 1983)',
  tag: 'X',
}

const FIXED_HEADS: DiskPreset = {
  name: 'fixed-heads',
  label: 'Disk with a head for each track, 10 ms for 512 bytes',
  ...GEOMETRY,
  cylinders: 40,
  controllerNs: 1_100_000,
  settleNs: 0,
  nsPerCylinder: 0,
  accessNs: null,
  source: 'our choice: no arm, half a turn of 16.7 ms, and a slow controller',
  tag: 'X',
}

const CONSTANT: DiskPreset = {
  ...ARM,
  name: 'constant',
  label: 'Disk of constant access time',
  accessNs: 15_000_000,
  source: 'the rows of the sequential read name a time for each page, 10, 15 or 20 ms (SOSP 1983)',
  tag: 'M',
}

const LAZOWSKA: DiskPreset = {
  ...ARM,
  name: 'lazowska',
  label: 'Disk that takes 18.8 ms for a request',
  accessNs: 18_800_000,
  source:
    'Lazowska et al. 1986, as reported by Flynn: demands of one request of 4 KB, 18.8 ms of them at the disk',
  tag: 'F',
}

const MEDIA: DiskPreset = {
  ...ARM,
  name: 'media',
  label: 'Streaming disk, 2 MB/s',
  heads: 16,
  sectorsPerTrack: 64,
  rotationNs: 16_000_000,
  controllerNs: 0,
  source: 'our choice: reads consecutive blocks without losing a rotation',
}

const MEDIA_SLOW: DiskPreset = {
  ...MEDIA,
  name: 'media-slow',
  label: 'Streaming disk, a tenth slower',
  rotationNs: 17_600_000,
  settleNs: 3_300_000,
  nsPerCylinder: 33_000,
}

export const DISK_PRESETS: Readonly<Record<string, DiskPreset>> = Object.fromEntries(
  [ARM, FIXED_HEADS, CONSTANT, LAZOWSKA, MEDIA, MEDIA_SLOW].map((preset) => [preset.name, preset]),
)
