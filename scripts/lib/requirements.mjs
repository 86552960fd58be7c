// What a checkout needs before its tools can run. It is used before anything is installed: Node's own modules only.
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/**
 * @typedef {{ os: string, cpu: string, libc?: string | undefined }} Platform
 * @typedef {{ version: string, optional?: boolean, os?: string[], cpu?: string[], libc?: string[] }} Locked
 */

/** @param {string} file */
const readJson = (file) => JSON.parse(readFileSync(file, 'utf8'))

/**
 * @param {string} root
 * @param {string} version of Node
 * @returns {string | null} why this version cannot be used
 */
export function nodeProblem(root, version = process.versions.node) {
  const oldest = Number(readJson(join(root, 'package.json')).engines.node.match(/\d+/))
  if (Number.parseInt(version, 10) >= oldest) return null
  return `This is Node ${version}. One Machine needs Node ${oldest} or newer. Install it and run the command again.`
}

/** @returns {Platform} */
function thisPlatform() {
  const { platform: os, arch: cpu } = process
  if (os !== 'linux') return { os, cpu }
  // A report otherwise looks up host names, which can take seconds.
  const report = Object.assign(process.report, { excludeNetwork: true }).getReport()
  const { header } = /** @type {{ header: { glibcVersionRuntime?: string } }} */ (report)
  return { os, cpu, libc: header.glibcVersionRuntime ? 'glibc' : 'musl' }
}

/**
 * Native packages are optional to npm, which silently leaves one out, but the tools need those of their platform.
 * @param {Locked} locked
 * @param {Platform} platform
 */
function isNativeTo({ os, cpu, libc }, platform) {
  const fitsLibrary = !libc || !platform.libc || libc.includes(platform.libc)
  return Boolean(os?.includes(platform.os) && cpu?.includes(platform.cpu) && fitsLibrary)
}

/**
 * Compares what is installed with the lock, package by package, so that a pulled change to the lock is noticed and an
 * install by hand is kept.
 * @param {string} root
 * @returns {string | null} the first path that is missing, damaged or of another version
 */
export function missingInstall(root, platform = thisPlatform()) {
  // npm writes this file last: without it an install was interrupted.
  if (!existsSync(join(root, 'node_modules/.package-lock.json'))) return 'node_modules'
  /** @type {[string, Locked][]} */
  const packages = Object.entries(readJson(join(root, 'package-lock.json')).packages)
  const found = packages.find(([path, locked]) => {
    const isNative = isNativeTo(locked, platform)
    if (path === '' || (locked.optional && !isNative)) return false
    try {
      const { version, main = '' } = readJson(join(root, path, 'package.json'))
      return version !== locked.version || (isNative && !existsSync(join(root, path, main)))
    } catch {
      return true
    }
  })
  return found?.[0] ?? null
}
