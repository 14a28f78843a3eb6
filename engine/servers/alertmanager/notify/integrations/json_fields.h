#pragma once

// JSON as Go's encoding/json writes the originals' structs.

#include "base/json.h"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace halab::alertmanager {

/// A field with `omitempty`.
inline void fieldUnlessEmpty(json::Writer& json, std::string_view name, const std::string& text)
{
    if (!text.empty())
        json.field(name, std::string_view(text));
}

/// A list with `omitempty`.
inline void fieldUnlessEmpty(json::Writer& json, std::string_view name, const std::vector<std::string>& texts)
{
    if (texts.empty())
        return;
    json.key(name).stringArray(texts);
}

/// What json.Encoder writes: the value and a line end.
inline std::string encoded(json::Writer json) { return json.take() + "\n"; }

} // namespace halab::alertmanager
