# `make site` builds the manual with these settings. The first page is README.md, and the menu comes from docs/README.md.
site_name: etcdtui
site_description: The operations console for etcd clusters in the terminal
site_dir: build/site
use_directory_urls: false
hooks: [docs/site_hooks.py]
exclude_docs: |
  /README.md
  *.py
  __pycache__/

strict: true
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: readthedocs
  highlightjs: false # it would be loaded from another server
extra_css: [site.css]

markdown_extensions:
  - toc: {permalink: "#"}
