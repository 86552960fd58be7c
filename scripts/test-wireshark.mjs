// npm run test:wireshark: reads captures with the installed tshark and the dissector.
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { root } from './lib/project.mjs'

/** A run, a display filter, and the protocol and summary of the first packet that matches. */
const CASES = [
  ['two-phase-commit', 'onemachine.code == "prepare"', /^V\tC -> \w+: SEND prepare /],
  ['lost-reply', 'onemachine.fault', /^V\tS -> A: REPLY ok value=105 .*\[lost at A\]$/],
  ['gateway-firewall', 'onemachine.protocol == "circuit"', /^circuit\tG1 -> G2: OPEN/],
  ['ethernet-collision', 'onemachine', /^One Machine\t\w+ -> \w+: frame1$/],
  [
    'how-much-of-the-wire --at 0ns:lose:S1.sender/packet2/DATA.1',
    'onemachine.field == "sequence=2" && eth.dst != 00:00:00:00:00:00',
    /^bulk-transfer\tS1 -> R1: DATA sequence=2 \[lost at R1\]$/,
  ],
]

if (spawnSync('tshark', ['--version']).error) {
  console.error('tshark is missing. On Debian: apt-get install tshark')
  process.exit(2)
}
const folder = mkdtempSync(join(tmpdir(), 'one-machine-wireshark-'))
const [capture, dissector] = ['run.pcapng', 'one-machine.lua'].map((name) => join(folder, name))

function output(command, args) {
  const { status, stdout, stderr } = spawnSync(command, args, { cwd: root, encoding: 'utf8' })
  assert.equal(status, 0, stderr)
  return stdout
}

function packets(filter) {
  const columns = ['-o', 'gui.column.format:Protocol,%p,Info,%i', '-T', 'tabs']
  return output('tshark', [
    '-X',
    `lua_script:${dissector}`,
    '-r',
    capture,
    '-Y',
    filter,
    ...columns,
  ])
}

try {
  for (const [run, filter, expected] of CASES) {
    const files = ['--pcap', capture, '--dissector', dissector]
    output(process.execPath, ['scripts/sim.mjs', 'run', ...run.split(' '), ...files])
    assert.match(packets(filter).split(/\r?\n/)[0], expected)
    assert.equal(packets('!onemachine || _ws.lua.error || _ws.malformed'), '')
    console.log(`passed: ${run}`)
  }
} finally {
  rmSync(folder, { recursive: true })
}
