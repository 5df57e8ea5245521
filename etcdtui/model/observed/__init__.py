"""The facts that a diagnosis collects beyond a poll. `etcdtui.model.findings` judges them."""
