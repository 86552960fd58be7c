/** System calls that access the host's disks and label their blocks for the trace. */
import { SystemCall } from '../../engine/program.ts'
import type { DiskAnswer } from '../../hardware/disk/disk.ts'
import type { BlockRole } from '../../trace/fields.ts'

export class DiskReadCall extends SystemCall<DiskAnswer, { block: number; disk: number }> {}
export class DiskWriteCall extends SystemCall<
  DiskAnswer,
  { block: number; bytes: Uint8Array; disk: number }
> {}
export class DiskWriteAllCall extends SystemCall<
  readonly DiskAnswer[],
  { block: number; bytes: Uint8Array; disks: readonly number[] }
> {}
export class NameBlockCall extends SystemCall<
  void,
  { block: number; label: string; disk: number; role: BlockRole }
> {}
export class NameContentCall extends SystemCall<
  void,
  { block: number; bytes: Uint8Array; text: string; disk: number }
> {}
/**
 * Reads a block and waits for it. Disks are numbered from 1. The result is `good` with the bytes, `bad` if the checksum
 * is wrong, `absent` if there is no such disk or block, or `lost` if the disk has failed.
 */
export function DiskRead(block: number, disk = 1): DiskReadCall {
  return new DiskReadCall({ block, disk })
}
/** Writes a block and waits until it is on the platter. The result is `good`, `absent` or `lost`. */
export function DiskWrite(block: number, bytes: Uint8Array, disk = 1): DiskWriteCall {
  return new DiskWriteCall({ block, bytes: bytes.slice(), disk })
}
/** Writes the same block to several disks in parallel and waits for all results. */
export function DiskWriteAll(
  block: number,
  bytes: Uint8Array,
  disks: readonly number[],
): DiskWriteAllCall {
  return new DiskWriteAllCall({ block, bytes: bytes.slice(), disks })
}
/** Labels a block in the trace. */
export function NameBlock(
  block: number,
  label: string,
  disk = 1,
  role: BlockRole = 'page',
): NameBlockCall {
  return new NameBlockCall({ block, label, disk, role })
}
/** Gives the text that the trace shows whenever a labelled block holds these bytes. */
export function NameContent(
  block: number,
  bytes: Uint8Array,
  text: string,
  disk = 1,
): NameContentCall {
  return new NameContentCall({ block, bytes: bytes.slice(), text, disk })
}
