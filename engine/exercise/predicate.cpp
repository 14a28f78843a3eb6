#include "exercise/predicate.h"

namespace halab::lab {

std::optional<Span> Predicate::expected(Moment /*moment*/, const Intervals& /*intervals*/) const
{
    return std::nullopt;
}

std::vector<const Question*> Predicate::questions() const
{
    const auto* own = question();
    return own ? std::vector{own} : std::vector<const Question*>{};
}

} // namespace halab::lab
