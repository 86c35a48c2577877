module files

go 1.27.0

require (
	golang.org/x/sys v0.51.0
	raftsim v0.0.0
)

replace raftsim => ../raftsim
