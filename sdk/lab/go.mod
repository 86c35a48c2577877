module raftsimlab

go 1.27.0

require raftsim v0.0.0

replace raftsim => ../go/raftsim
