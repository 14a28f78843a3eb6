#include "drill/delivery.h"

#include "base/human_duration.h"
#include "base/i18n.h"
#include "base/text.h"

#include <algorithm>

namespace halab::drill {

namespace {

std::string formatRoughDelay(Duration delay)
{
    using std::chrono::minutes, std::chrono::seconds;
    return formatHumanDuration(
        delay < minutes{1} ? std::chrono::round<seconds>(delay) : std::chrono::round<minutes>(delay));
}

std::string describeDeliveryOutcome(const DeliveryOutcome& outcome)
{
    using enum DeliveryOutcome::State;
    const std::string first = formatRoughDelay(outcome.delayMin), last = formatRoughDelay(outcome.delayMax);
    std::string text = I18n::tr("%1 NEVER: %2");
    if (outcome.state == Arrives)
        text = (first == last ? I18n::tr("%1 after %3") : I18n::tr("%1 after %3 to %4")) +
            (outcome.detail.empty() ? "" : " (%2)");
    else if (outcome.state == Discarded)
        text = I18n::tr("nobody (receiver %1)");
    else if (outcome.state == NotJudged)
        text = I18n::tr("%1 not judged: %2");
    return trimSpace(formatText(text, {outcome.receiver, outcome.detail, first, last}));
}

} // namespace

std::string distinctTitleOf(const DeliveryRow& row, const std::vector<DeliveryRow>& rows)
{
    if (std::ranges::count(rows, row.title, &DeliveryRow::title) < 2)
        return row.title;
    const auto hasSameRoutes = [&](const DeliveryRow& other) {
        return other.title == row.title && other.routes == row.routes;
    };
    if (!row.routes.empty() && row.routes != "{}" && std::ranges::count_if(rows, hasSameRoutes) < 2)
        return formatText(I18n::tr("%1 via %2"), {row.title, row.routes});
    return row.title + " (" + row.rules.front() + (row.rules.size() > 1 ? ", …)" : ")");
}

std::string describeRuleCount(const DeliveryRow& row)
{
    return I18n::tr("%n rule|%n rules", nullptr, static_cast<int>(row.rules.size()));
}

std::string describeOutcomes(const DeliveryRow& row) { return joined(row.outcomes, "; ", describeDeliveryOutcome); }

} // namespace halab::drill
