#pragma once

// The texts about an incident that the window and the terminal share.

#include "base/i18n.h"

#include <cstdint>
#include <string>

namespace halab::app {

inline std::string incidentTitle(std::uint64_t number)
{
    return formatText(I18n::tr("Incident %1"), {std::to_string(number)});
}

inline std::string closedDuringIncidentText()
{
    return I18n::tr("Real servers do not offer this, so it stays closed until the incident is over.");
}

inline std::string evidenceSourcesText()
{
    return I18n::tr(
        "You can choose among the files, flags, silences, logs and metrics as they were before your repair.");
}

inline std::string giveUpIncidentText()
{
    return I18n::tr("This ends the incident and shows its cause. It does not count as solved.");
}

} // namespace halab::app
