# yaml-language-server: $schema=../study.schema.json
model: machines/code-migration
title: Move a resource, or access it remotely
question: What should a migrating program do with a resource of 100 MB, by its number of accesses?
fix: { binding: type }
vary:
  action: [rebind, move, refer]
  accesses: [1, 10, 30, 100, 300, 1000, 3000, 10000]
opening: { action: refer, accesses: 3000 }
run: { horizon: Infinity, replications: 5 }
measure: [total, away, perAccess]
charts:
  - id: total
    kind: line
    title: Time until the program finishes
    x: accesses
    y: total
    by: action
    xScale: log
    overlay: theory
    caption: The link has 100 Mbit/s and 5 ms delay; a one-minute program is a quarter done, and the target machine is four times as fast.
claims:
  - claim: Remote access is cheaper than moving a rarely used resource.
    expect: total[action == 'refer'] < total[action == 'move']
    at: accesses <= 300
  - claim: Remote access to a frequently used resource more than doubles the run time.
    expect: total[action == 'refer'] > 2 * total[action == 'move']
    at: accesses >= 10000
