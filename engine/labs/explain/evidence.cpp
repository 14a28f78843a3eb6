#include "explain/evidence.h"

#include "base/i18n.h"
#include "tracking/event_fields.h"

namespace halab::explain {

bool isInferred(const Event& event)
{
    const auto part = field::inferredPart(event);
    return !part.empty() && part != "group";
}

std::string describeInference(const Event& event)
{
    const auto part = field::inferredPart(event);
    return part.empty()   ? std::string()
        : part == "from"  ? I18n::tr("its sender is concluded")
        : part == "group" ? I18n::tr("its group is concluded")
                          : I18n::tr("concluded", "an event that nobody saw");
}

} // namespace halab::explain
