module etcdtui.example/nerdctl

go 1.27.0

require github.com/containerd/nerdctl/v2 v2.4.2

// Its own tests alone need this, and it is nowhere published.
replace github.com/containerd/nerdctl/mod/tigron => ./tigron
