"""MkDocs hooks for `make site`. The pages are written for the repository, so they also link out of docs/."""

import os
import re
from pathlib import Path
from typing import Any

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files
from mkdocs.structure.pages import Page

DOCS = Path(__file__).resolve().parent
ROOT = DOCS.parent
DECISIONS = DOCS / "decisions"

OTHER_PAGES = {
    ROOT / "README.md": "index.md",
    DOCS / "README.md": "contents.md",
    ROOT / "CHANGELOG.md": "changelog.md",
    ROOT / "CONTRIBUTING.md": "contributing.md",
    ROOT / "SECURITY.md": "security.md",
    ROOT / "config.example.yaml": "example-configuration.md",
    ROOT / "bench/README.md": "methods/benchmarks.md",
    ROOT / "tests/README.md": "methods/tests.md",
    ROOT / "tests/chaos/README.md": "methods/chaos.md",
    ROOT / "tests/failed_reads/README.md": "methods/failed-reads.md",
    ROOT / "tests/faults/README.md": "methods/diagnosis.md",
    ROOT / "tests/histories/README.md": "methods/histories.md",
    ROOT / "tests/leftovers/README.md": "methods/leftovers.md",
    ROOT / "tests/mutants/README.md": "methods/mutants.md",
    ROOT / "tests/routine/README.md": "methods/routine.md",
    ROOT / "tests/salvage/README.md": "methods/salvage.md",
    ROOT / "tests/labs/hosts/installations/README.md": "methods/installations.md",
    ROOT / "tests/labs/kube/README.md": "methods/kubernetes-lab.md",
    DECISIONS: "decisions/index.md",
}
"""The link targets that are outside docs/ or get another name, each with its page on the site."""
SOURCES = {page: source for source, page in OTHER_PAGES.items()}

LINK = re.compile(r"\[(?P<text>[^\]]*)\]\((?P<path>[^)\s#:]+)(?P<anchor>#[^)\s]*)?\)")
"""A Markdown link to a file. A URL has a colon, so it does not match."""
CODE_SPAN = re.compile(r"`[^`\n]+`")


def page_of(source: Path) -> str | None:
    """Return the path of a file on the site; None if it is not part of the site."""
    if source in OTHER_PAGES:
        return OTHER_PAGES[source]
    if source.is_relative_to(DOCS) and source.suffix != ".py":
        return source.relative_to(DOCS).as_posix()
    return None


def on_config(config: MkDocsConfig) -> None:
    """Build the menu from the headings and links of docs/README.md."""
    config.nav = [{"Overview": "index.md"}, {"Contents": "contents.md"}]
    section = config.nav

    for line in (DOCS / "README.md").read_text().splitlines():
        if line.startswith("## "):
            section = []
            config.nav.append({line.removeprefix("## "): section})
        for link in LINK.finditer(line):
            section.append(menu_entry(link))

    config.nav.append({"Test methods": [page for page in SOURCES if page.startswith("methods/")]})


def menu_entry(link: re.Match[str]) -> dict[str, Any]:
    target = (DOCS / link["path"]).resolve()
    if target == DECISIONS:
        return {link["text"]: [page_of(file) for file in (DECISIONS, *sorted(DECISIONS.glob("*.md")))]}
    return {link["text"]: page_of(target) or link["path"]}


def on_files(files: Files, config: MkDocsConfig) -> None:
    for source, page in OTHER_PAGES.items():
        files.append(File.generated(config, page, content=markdown_of(source)))


def markdown_of(source: Path) -> str:
    if source == DECISIONS:
        lines = ["# Decisions", ""]
        for file in sorted(DECISIONS.glob("*.md")):
            title = file.read_text().splitlines()[0].removeprefix("# ")
            lines.append(f"- [{title}](decisions/{file.name})")
        return "\n".join(lines)

    if source.suffix == ".yaml":
        return f"# {source.name}\n\n```yaml\n{source.read_text()}```\n"
    return source.read_text()


def on_page_markdown(markdown: str, page: Page, **_: Any) -> str:
    # In a table, GitHub needs a backslash before a pipe in code. MkDocs would show that backslash.
    markdown = CODE_SPAN.sub(lambda code: code[0].replace(r"\|", "|"), markdown)

    name = page.file.src_uri
    return LINK.sub(lambda link: link_on_site(link, name), markdown)


def link_on_site(link: re.Match[str], from_page: str) -> str:
    """Point a link to its page on the site. A link to source code becomes the file's path."""
    source = SOURCES.get(from_page, DOCS / from_page)
    target = (source.parent / link["path"]).resolve()
    if not target.exists() or not target.is_relative_to(ROOT):
        return link[0]  # MkDocs reports it

    to_page = page_of(target)
    if to_page is None:
        return f"{link['text']} (`{target.relative_to(ROOT)}`)"

    path = os.path.relpath(to_page, Path(from_page).parent)
    return f"[{link['text']}]({path}{link['anchor'] or ''})"
