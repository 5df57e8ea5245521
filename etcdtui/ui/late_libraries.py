"""Imports the modules that Textual and Rich import only on first use. An update could remove them before."""

# ruff: noqa: F401

import rich._emoji_codes
import rich.ansi
import rich.pretty
import rich.traceback
import textual.layouts.factory
import textual.scrollbar
from rich.cells import cell_len
from textual.widgets import LoadingIndicator

cell_len("\N{HIRAGANA LETTER A}")  # imports the table of widths
