package main

import "uuid"

// newUUID takes two identifiers at one instant, for which the package keeps state. They must still increase.
func newUUID() any {
	one, other := uuid.NewV7().String(), uuid.NewV7().String()
	const timeLength = len("00000000-0000-7000")
	if one[:timeLength] >= other[:timeLength] {
		panic("the identifiers do not increase")
	}
	return one + other
}
