// Loaded into the processes of a cluster by NODE_OPTIONS (halts.ts). It plants a `throw` in the
// replicas as their program is read, so the product needs no switch for it. A command fails, after
// its effects, if its result has the text `Poison TYPE`.
const fs = process.getBuiltinModule('fs')

const group = /db-(customers|products)\/main\.js$/.exec(process.argv[1] ?? '')?.[1]
const name = `${group}-${process.argv[process.argv.indexOf('--id') + 1]}`
const dispatch = /declared\d*\((\w+)\)\.apply\(\1, \w+, \w+\)/g

function planted(code) {
  if (code.match(dispatch)?.length !== 1) throw new Error(`${dispatch} must occur once`)
  return code.replace(dispatch, '$&.then((outcome) => plantedBug($1, outcome))')
}

// This file stands for a corrected build, which a replica gets at its next start.
if (group !== undefined && !fs.existsSync(`${process.env.DATA_DIR}/corrected-${name}`)) {
  globalThis.plantedBug = ({ type }, outcome) => {
    if (!JSON.stringify(outcome).includes(`Poison ${type}`)) return outcome
    // This file stands for a cause that only some replicas have, or that passes.
    if (!fs.existsSync(`${process.env.DATA_DIR}/spared-${name}`)) throw new Error('a planted bug')
    return outcome
  }
  // Other clusters keep the compiled code of the program as it is.
  process.env.NODE_COMPILE_CACHE &&= `${process.env.NODE_COMPILE_CACHE}/planted`
  const { readFileSync } = fs
  fs.readFileSync = (path, ...rest) =>
    String(path).endsWith(`db-${group}/main.bundle.cjs`)
      ? Buffer.from(planted(readFileSync(path, 'latin1')), 'latin1')
      : readFileSync(path, ...rest)
}
