"""Suggested commands select their cluster. tests/labs/kube/test_examples.py runs one with kubectl."""

import re
from pathlib import Path

import pytest

import etcdtui
from etcdtui.providers.kube.connection.kubeconfig import kubectl_for
from etcdtui.suggestions import Command, Kubectl


@pytest.mark.parametrize(
    ("file", "variable", "start"),
    [
        (None, "", "kubectl"),
        (Path("/my prod.conf"), "/other", "kubectl --kubeconfig '/my prod.conf'"),
        (None, "relative", "kubectl --kubeconfig /relative"),
        (None, "/a:/b", "env KUBECONFIG=/a:/b kubectl"),
    ],
)
def test_kubectl_gets_the_kubeconfig_that_was_read(file, variable, start, monkeypatch):
    monkeypatch.chdir("/")
    kubectl = kubectl_for("prod", file, {"KUBECONFIG": variable})
    assert kubectl.line("get", "pods", namespace="etcd") == f"{start} --context prod -n etcd get pods"


def test_helm_has_its_own_flag_and_names_are_quoted():
    assert Kubectl("a;b").line("list", program="helm") == "helm --kube-context 'a;b' list"


def test_no_message_spells_out_a_command_for_the_current_context():
    pattern = re.compile(r"""\b(kubectl|helm|flux)(['"], ['"]| )(-n\b|[a-z]+ [a-z]+ \{)""")
    files = Path(etcdtui.__file__).parent.rglob("*.py")
    assert not [file for file in files if pattern.search(file.read_text())]


def test_profile_does_not_take_the_place_of_a_missing_argument():
    assert Command("undelete").line(["prod"]) == "etcdtui undelete PREFIX prod"
    assert Command("undelete", ("/a",)).line(["prod"]) == "etcdtui undelete /a prod"
