"""Cluster operations, on three floors. Imports point down, and `make lint` checks that.

- `actions`: the operations that the operator can ask for, by subject.
- `shared`: the steps, checks and comparisons that actions are made of.
- `engine`: runs any plan, and knows no action. Below it, `arguments` has the types of steps and checks.

The files in this folder list the actions, passes and preconditions, and put them together.
"""
