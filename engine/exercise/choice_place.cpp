#include "exercise/choice_place.h"

#include "exercise/documents.h"
#include "exercise/exercise.h"
#include "exercise/substitute.h"

namespace halab::lab {

int lineOf(const ChoicePlace& place, const Exercise& exercise)
{
    const auto* node = exercise.node(place.node);
    if (!node || !node->files.contains(place.file))
        return 0;
    const auto* document = documentOf(node->files.at(place.file));
    const auto* value = document ? valueAt(*document, place.path) : nullptr;
    return value ? value->line : 0;
}

} // namespace halab::lab
