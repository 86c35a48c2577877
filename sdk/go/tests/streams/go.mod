module streams

go 1.27.0

require (
	golang.org/x/net v0.65.0
	raftsim v0.0.0
)

replace raftsim => ../raftsim
