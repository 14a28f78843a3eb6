#include "exercise/choice_location.h"

#include "exercise/documents.h"
#include "exercise/exercise.h"
#include "exercise/substitute.h"

namespace halab::lab {

int lineOf(const ChoiceLocation& location, const Exercise& exercise)
{
    const auto* node = exercise.node(location.node);
    if (!node || !node->files.contains(location.file))
        return 0;
    const auto* document = parseYamlCached(node->files.at(location.file));
    const auto* value = document ? valueAt(*document, location.path) : nullptr;
    return value ? value->line : 0;
}

} // namespace halab::lab
