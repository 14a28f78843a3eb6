#include "exercise/incident.h"

#include "base/hash.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

bool Incident::isEvidence(const std::string& line) const
{
    return std::ranges::any_of(faults, [&](const IncidentFault& fault) {
        return std::ranges::any_of(fault.evidence, [&](const Regex& pattern) { return pattern.matches(line); });
    });
}

std::uint64_t rankCause(const std::string& id, std::uint64_t number)
{
    return xxh64(id + ' ' + std::to_string(number));
}

const IncidentCause& selectCause(const std::vector<IncidentCause>& causes, std::uint64_t number)
{
    return *std::ranges::max_element(causes, {}, [&](const IncidentCause& cause) {
        return std::pair(cause.firstNumber <= number, rankCause(cause.id, number));
    });
}

std::uint64_t findIncidentNumber(const std::vector<IncidentCause>& causes, const std::string& id, std::uint64_t first)
{
    constexpr std::uint64_t triesMax = 10'000;
    const auto cause = std::ranges::find(causes, id, &IncidentCause::id);
    auto number = cause == causes.end() ? first : std::max(first, cause->firstNumber);
    for (const auto last = number + triesMax; number < last && selectCause(causes, number).id != id;)
        ++number;
    return number;
}

} // namespace halab::lab
