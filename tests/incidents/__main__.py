"""Record the diagnoses of any command, and keep some of them as tests."""

import argparse
import os
import sys
from dataclasses import replace
from pathlib import Path

from etcdtui.cli.output.diagnosis import print_diagnosis, summarize
from etcdtui.model.health import HealthReport
from tests.incidents import codec
from tests.incidents.replay import FOLDER, Recording, outcome_of, replay
from tests.incidents.trimming import scrub, trim


def record(args: argparse.Namespace) -> None:
    """Run a command, and save each of its diagnoses in a folder."""
    args.folder.mkdir(parents=True, exist_ok=True)
    path = filter(None, (str(Path(__file__).with_name("site")), os.environ.get("PYTHONPATH")))
    os.environ["PYTHONPATH"] = os.pathsep.join(path)
    os.environ["PYTEST_PLUGINS"] = "incident_names"
    os.environ["INCIDENT_FOLDER"] = str(args.folder.resolve())
    os.execvp(args.program, [args.program, *args.arguments])


def show(args: argparse.Namespace) -> None:
    """Print the diagnosis that today's rules make of recordings."""
    for file in args.files:
        recording = Recording.read(file)
        report = HealthReport(recording.endpoints, replay(recording), 0)
        print(f"# {file}: {recording.about}")
        print_diagnosis(summarize(report, (), recording.incident.state, network=False), [], as_json=False)


def keep(args: argparse.Namespace) -> None:
    """Make a test of a recording, without repeated log lines and without this machine's paths."""
    recording = Recording(**codec.load(scrub(args.file.read_text(encoding="utf-8"))))
    if (outcome := outcome_of(replay(recording))) != recording.expected:
        sys.exit(f"the replay gives {outcome}, not {recording.expected}; if that is right, accept it first")
    _write(FOLDER / f"{args.name}.yaml", trim(replace(recording, about=args.about)))


def accept(args: argparse.Namespace) -> None:
    """Expect the results of today's rules. Review the diff afterwards."""
    for file in args.files:
        recording = Recording.read(file)
        if (outcome := outcome_of(replay(recording))) != recording.expected:
            replace(recording, expected=outcome).write_head(file)
            print(f"{file.name}: {outcome or 'healthy'}")


def _write(file: Path, recording: Recording) -> None:
    recording.write(file)
    print(f"{file.name}: {recording.expected or 'healthy'}")


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m tests.incidents", description=__doc__)
    commands = parser.add_subparsers(required=True)
    parsers = {
        run: commands.add_parser(run.__name__, help=run.__doc__) for run in (record, show, keep, accept)
    }
    for run, subparser in parsers.items():
        subparser.set_defaults(run=run)
    parsers[record].add_argument("folder", type=Path)
    parsers[record].add_argument("program")
    parsers[record].add_argument("arguments", nargs=argparse.REMAINDER)
    parsers[keep].add_argument("file", type=Path)
    parsers[keep].add_argument("name", help="starts with healthy- if there must be no finding")
    parsers[keep].add_argument("about", help="the fault that was staged")
    for run in (show, accept):
        parsers[run].add_argument("files", type=Path, nargs="+")
    args = parser.parse_args()
    args.run(args)


if __name__ == "__main__":
    main()
