#include "exercise/predicate.h"

namespace halab::lab {

std::optional<ExpectedWindow> Predicate::expectedWindow(
    AnchorKind /*anchor*/, const AlertingIntervals& /*intervals*/) const
{
    return std::nullopt;
}

std::vector<const Question*> Predicate::questions() const
{
    const auto* ownQuestion = question();
    return ownQuestion ? std::vector{ownQuestion} : std::vector<const Question*>{};
}

} // namespace halab::lab
