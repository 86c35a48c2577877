module streams

go 1.27.0

require raftsim v0.0.0

require golang.org/x/net v0.41.0

replace raftsim => ../raftsim
