module files

go 1.25

require (
	golang.org/x/sys v0.34.0
	raftsim v0.0.0
)

replace raftsim => ../raftsim
