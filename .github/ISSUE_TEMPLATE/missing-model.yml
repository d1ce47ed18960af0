name: Model request
description: A system or a mechanism that you would like to study.
labels: [model]
body:
  - type: textarea
    id: question
    attributes:
      label: Which question should it answer?
      placeholder: How long does a leader election take when a third of the messages are lost?
    validations:
      required: true
  - type: textarea
    id: source
    attributes:
      label: What can it be validated against?
      description: A closed form, or a paper that gives both results and parameters. A model without either is not accepted.
    validations:
      required: true
  - type: textarea
    id: mechanism
    attributes:
      label: What must it contain, and what may it leave out?
      description: The parameters that you would vary and the metrics that you need.
  - type: checkboxes
    id: author
    attributes:
      label: Would you write it?
      options:
        - label: Yes, following docs/engine/adding-a-model.md.
