"""The connection to the API server. Only this package imports kubernetes, websocket and urllib3."""
