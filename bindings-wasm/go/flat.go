package podstripe

import (
	"context"
	"encoding/binary"
)

// PlaceFlat is like [Engine.Place], but returns each topic's replicas and specs as one slice each, and omits the load.
// It is much faster for large topics. The request's Current field is not supported.
func (engine *Engine) PlaceFlat(ctx context.Context, request PlaceRequest) (*FlatPlacement, error) {
	response, err := engine.send(ctx, "place_flat", []any{request})
	if err != nil {
		return nil, err
	}
	rest, placed := sections(response), new(FlatPlacement)
	if err := decode(rest.next(), placed); err != nil {
		return nil, err
	}
	for at := range placed.Topics {
		if topic := &placed.Topics[at]; topic.Error == nil {
			topic.Replicas = integers(rest.next())
			topic.Specs = integers(rest.next())
		}
	}
	return placed, nil
}

// sections is the unread part of a response of place_flat.
type sections []byte

func (rest *sections) next() []byte {
	length, content := binary.LittleEndian.Uint32(*rest), (*rest)[4:]
	*rest = content[length:]
	return content[:length]
}

func integers(section []byte) []int32 {
	numbers := make([]int32, len(section)/4)
	for at := range numbers {
		numbers[at] = int32(binary.LittleEndian.Uint32(section[4*at:]))
	}
	return numbers
}
