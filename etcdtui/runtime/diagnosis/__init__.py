"""Collects the facts that a poll does not contain. `etcdtui.model.findings` judges them."""
