name: Bug report
description: A command that fails, hangs or is much too slow, or an unhelpful message.
labels: [failure]
body:
  - type: textarea
    id: command
    attributes:
      label: What did you run?
      description: The command, and the study file or program if it is your own, reduced to a minimal example.
      render: shell
    validations:
      required: true
  - type: textarea
    id: output
    attributes:
      label: What happened?
      description: The complete output. Set `MEANWHILE_DEBUG=1` to include a stack trace.
      render: text
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What did you expect?
  - type: textarea
    id: versions
    attributes:
      label: Versions
      description: The output of `meanwhile --version` and `node --version`, and the operating system.
    validations:
      required: true
