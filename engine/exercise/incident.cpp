#include "exercise/incident.h"

#include "base/hash.h"

#include <algorithm>

namespace halab::lab {

const IncidentCause& selectCause(const std::vector<IncidentCause>& causes, std::uint64_t number)
{
    return *std::ranges::max_element(
        causes, {}, [&](const IncidentCause& cause) { return xxh64(cause.id + ' ' + std::to_string(number)); });
}

std::uint64_t findIncidentNumber(const std::vector<IncidentCause>& causes, const std::string& id, std::uint64_t first)
{
    auto number = first;
    for (std::uint64_t tried = 0; tried < Incident::numberMax && selectCause(causes, number).id != id; ++tried)
        number = number % Incident::numberMax + 1;
    return number;
}

} // namespace halab::lab
