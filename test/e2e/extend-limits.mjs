// Loaded into the processes of a cluster by NODE_OPTIONS (patience.ts). It edits a program
// as that is read, so the product needs no switch for tests.
const fs = process.getBuiltinModule('fs')

/** Where each program uses its limits. The bundler may have added a number to a name. */
const usesIn = {
  'buyer/server': [
    ['paymentPage', /(?<=\+ )OPEN_PAGE_WITHIN_MS\d*/g],
    ['screening', /(?<=\+ )FACTS_WITHIN_MS\d*/g],
    ['recovery', /(?<=idleMs: )STALLED_AFTER_MS\d*/g],
    ['hold', /(?<=patienceMs: )PATIENCE_MS\d*/g],
    ['partnerSilence', /(?<=> )UNREACHABLE_AFTER_MS\d*/g],
    ['slowGroup', /(?<=length > 1 \? )PATIENCE_MS\d*/g],
    ['slowGroup', /(?<=atUnixMs, Date\.now\(\) \+ )PATIENCE_MS\d*/g],
  ],
  'db-products/main': [['handover', /(?<=handoverTimeoutMs: )1e3/g]],
}
const program = Object.keys(usesIn).find((name) => process.argv[1]?.endsWith(`${name}.js`))
const extendedMs = 60_000
const names = process.env.EXTENDED_LIMITS?.split(',') ?? []

function edited(code) {
  return usesIn[program].reduce((text, [name, use]) => {
    if (names.includes(name) && text.match(use)?.length !== 1)
      throw new Error(`${use} must occur once in ${program}`)
    return text.replace(use, `limitInTest('${name}', $&)`)
  }, code)
}

if (usesIn[program]?.some(([name]) => names.includes(name))) {
  const mark = process.env.USUAL_LIMITS_FILE ?? ''
  globalThis.limitInTest = (name, usualMs) =>
    names.includes(name) && !fs.existsSync(`${mark}-${name}`) ? extendedMs : usualMs
  // Other clusters keep the compiled code of the program as it is.
  process.env.NODE_COMPILE_CACHE &&= `${process.env.NODE_COMPILE_CACHE}/edited`
  const { readFileSync } = fs
  fs.readFileSync = (path, ...rest) =>
    String(path).endsWith(`${program}.bundle.cjs`)
      ? Buffer.from(edited(readFileSync(path, 'latin1')), 'latin1')
      : readFileSync(path, ...rest)
}
