#include "base/media_type.h"
#include "exposition/parser.h"

namespace halab::exposition {

std::optional<Format> formatOf(std::string_view contentType)
{
    const MediaType media = parseMediaType(contentType);
    if (!media.fault.empty())
        return Format::Text;
    if (media.type == "application/openmetrics-text")
        return Format::OpenMetrics;
    if (media.type == "application/vnd.google.protobuf")
        return std::nullopt;
    return Format::Text;
}

} // namespace halab::exposition
