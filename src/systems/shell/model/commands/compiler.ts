/** A stand-in for the C compiler: it takes time in proportion to its input, and writes a checksum of every byte that it read. */

import { contentHash, NS_PER_MS, type Step } from '../../../../simulation/kernel/api.ts'
import { resolvePath } from '../../../../simulation/trace/terminal.ts'
import { writeWhole } from '../../../files/model/file-client.ts'
import { toUtf8 } from '../encoding.ts'
import { baseName, directoryOf } from '../files/store.ts'
import { CommandError, parseOptions } from '../syntax.ts'
import { type Command, requireOperands } from './io.ts'

const NS_PER_BYTE = 4 * NS_PER_MS
const STARTUP_NS = 300 * NS_PER_MS

export const compiler: Command = {
  writes: true,
  *transact(io, args, files) {
    const { flags, operands } = parseOptions(
      args.filter((word) => !/^-(?:[OgW]|l.|std=)/.test(word)),
      'co:',
    )
    requireOperands(operands)
    if (flags.has('c') && flags.has('o') && operands.length > 1)
      throw new CommandError("cannot specify '-o' with '-c' and several files")
    if (operands.includes(flags.get('o') ?? ''))
      throw new CommandError(`input file '${flags.get('o')}' is the same as output file`)
    function* compile(unit: readonly string[]): Step {
      const inputs = new Set(unit)
      let source = ''
      for (const name of inputs) {
        const text = yield* io.read(files, name)
        const [error] = /^#error.*/m.exec(text) ?? []
        if (error) throw new CommandError(`${name}: ${error}`)
        for (const [, header = ''] of text.matchAll(/^#include "(.+)"/gm))
          inputs.add(resolvePath(directoryOf(io.path(name)), header))
        source += text
      }
      yield* io.compute(STARTUP_NS + source.length * NS_PER_BYTE)
      const checksum = (contentHash(toUtf8(source)) >>> 0).toString(16).padStart(8, '0')
      const output =
        flags.get('o') ??
        (flags.has('c') ? `${baseName(unit[0] ?? '').replace(/\.c$/, '')}.o` : 'a.out')
      yield* writeWhole(
        files,
        yield* io.operand(files, output),
        toUtf8(`${flags.has('c') ? 'object' : 'program'} ${checksum}\n`),
      )
    }
    const units = flags.has('c') ? operands : ['']
    yield* io.forAll(units, '', (name) => compile(name ? [name] : operands))
  },
}
