"""The comparison of two values of a setting."""

import pytest

from etcdtui.model.settings.values import is_same


@pytest.mark.parametrize(
    ("name", "first", "second", "expected"),
    [
        ("listen-client-urls", "https://b:1,http://a:2", "http://a:2,https://b:1", True),
        ("listen-client-urls", "https://b:1,http://a:2", "http://a:2", False),
        ("initial-cluster", "b=http://b:1,a=http://a:1", "a=http://a:1,b=http://b:1", True),
        ("initial-cluster", "b=http://a:1,a=http://b:1", "a=http://a:1,b=http://b:1", False),
        ("cipher-suites", "A,B", "B,A", False),
    ],
)
def test_order_is_ignored_in_the_lists_that_etcd_sorts(name, first, second, expected):
    assert is_same(name, first, second) is expected
