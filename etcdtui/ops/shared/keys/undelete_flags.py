"""The options of `undelete` that messages name."""

from functools import partial

from etcdtui.suggestions import Option

_option = partial(Option, command="undelete")

CHANGED = _option("changed")
EXCEPT = _option("except")
FROM = _option("from")
FROM_SNAPSHOT = _option("from", placeholder="SNAPSHOT")
LEASED = _option("leased")
SHORT_LIVED = _option("short_lived")
SINCE = _option("since")
TO_FILES = _option("to_files")
UNTIL = _option("until")
UNTIL_REVISION = _option("until", placeholder="REVISION")
