#include "base/ordinary_forms.h"

#include "base/regex.h"

namespace halab {

Result<Duration> parseAnyDuration(std::string_view text)
{
    const bool isNegative = text.starts_with('-');
    if (const auto span = parseDuration(text.substr(isNegative ? 1 : 0)))
        return isNegative ? -*span : *span;
    return parseGoDuration(text);
}

std::string withoutPatchLevel(std::string_view release)
{
    static const Regex version = *Regex::compile(R"(^v?(\d+\.\d+)(\.\d+)?$)");
    return version.replaceAll(release, "${1}");
}

} // namespace halab
