"""The evidence that etcdtui has made a key of a Secret."""

from etcdtui.providers.kube.statefulset.leftovers.objects import _made_keys, _without_key
from etcdtui.providers.kube.statefulset.settings.reconfigure import _body

PLAN = "3f9c0a1b2c4d"
ANNOTATION = f"etcdtui/backed-up-{PLAN}"


def test_annotation_lists_the_backups_until_the_last_is_removed():
    old = {"tls.crt": "b2xk", "tls.key": "b2xk"}
    secret = _body("secret", {"data": old}, {}, old, PLAN)
    certificate, key = secret["data"]
    assert _made_keys(secret) == {ANNOTATION: [certificate, key]}

    secret = _without_key(certificate, secret)
    assert secret == {"metadata": {"annotations": {ANNOTATION: key}}, "data": {certificate: None}}
    assert _without_key(key, secret)["metadata"]["annotations"] == {ANNOTATION: None}
    assert _without_key("ca.crt.before-0123456789ab", secret)["metadata"]["annotations"] == {}
