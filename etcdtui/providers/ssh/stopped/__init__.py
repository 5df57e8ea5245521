"""Finds members that were already stopped when etcdtui first saw their hosts.

- `background` runs `finder` beside the polls, which decides what to look for.
- `identity` tells a member from another etcd on its host, where `doubts` calls for that.
- `examination` looks at one host: `traces` searches it, `copies` picks a member's data, `drafts` derives
  settings for its start, and `proposal` checks them on the host.
- `given` takes the operator's directory or command instead, and `saving` writes a command into the profile.
- `last_use` looks for signs that a member has run on other data since, however it is started.
- `other_hosts` finds further hosts from the member lists that `hints` reads on a node.
"""
