name: Wrong result
description: A simulated result that disagrees with theory, with a paper, with a measurement or with itself.
labels: [wrong number]
body:
  - type: textarea
    id: command
    attributes:
      label: What did you run?
      description: The command, and the study file if it is your own. For a row of a CSV, `meanwhile rerun` with its id.
      placeholder: meanwhile run queueing/mmc --set servers=12 --seed 1
      render: shell
    validations:
      required: true
  - type: textarea
    id: number
    attributes:
      label: Which number is wrong?
      description: Metric, design point, estimate and interval, as in summary.csv, with its flags.
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What should it be, and according to which source?
      description: The formula with its conditions, or paper, year and figure. Another simulation result is not enough on its own.
    validations:
      required: true
  - type: textarea
    id: manifest
    attributes:
      label: manifest.json
      description: From the results folder, or else the output of `meanwhile --version` and `node --version`.
      render: json
