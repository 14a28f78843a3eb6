#include "tracking/group_key.h"

#include "base/json.h"

#include <algorithm>

namespace halab::tracking {

std::string routeOfGroup(const std::string& key)
{
    std::size_t split = std::string::npos;
    bool isQuoted = false;
    for (std::size_t i = 0; i < key.size(); ++i) {
        if (key[i] == '\\' && isQuoted)
            ++i;
        else if (key[i] == '"')
            isQuoted = !isQuoted;
        else if (key[i] == ':' && !isQuoted && key.compare(i + 1, 1, "{") == 0)
            split = i;
    }
    return key.substr(0, split);
}

ParsedGroupKey parseGroupKey(const std::string& key)
{
    ParsedGroupKey out;
    out.route = routeOfGroup(key);
    out.labels = key.substr(std::min(out.route.size() + 1, key.size()));
    // name="value", name="value"
    for (std::size_t at = 1; at < out.labels.size();) {
        const auto equals = out.labels.find('=', at);
        if (equals == std::string::npos || out.labels.compare(equals + 1, 1, "\"") != 0)
            break;
        auto end = equals + 2;
        while (end < out.labels.size() && out.labels[end] != '"')
            end += out.labels[end] == '\\' ? 2 : 1;
        const auto quoted = out.labels.substr(equals + 1, end - equals);
        const auto value = json::parse(quoted);
        out.values[out.labels.substr(at, equals - at)] = value ? value->text(quoted) : quoted;
        at = out.labels.find_first_not_of(", ", end + 1);
    }
    return out;
}

std::string formatGroupLabels(std::string_view groupKey)
{
    const auto at = groupKey.rfind(":{");
    return std::string(at == std::string_view::npos ? groupKey : groupKey.substr(at + 1));
}

} // namespace halab::tracking
