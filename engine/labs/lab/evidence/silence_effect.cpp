#include "lab/evidence/silence_effect.h"

#include "alertmanager/config/matcher_parser.h"
#include "tracking/event_fields.h"

#include <algorithm>
#include <utility>

namespace halab::lab {

SilenceEffect SilenceEffect::fromApi(const json::Value& silence)
{
    using Type = model::Matcher::Type;
    SilenceEffect out;
    const auto& matchers = silence["matchers"];
    for (std::size_t i = 0; i < matchers.size(); ++i) {
        const auto& object = matchers.at(i);
        const bool isRegex = object["isRegex"].boolOr(false);
        const auto positive = isRegex ? Type::Regex : Type::Equal, negative = isRegex ? Type::NotRegex : Type::NotEqual;
        auto matcher = model::Matcher::make(
            object["isEqual"].boolOr(true) ? positive : negative, object["name"].text(), object["value"].text());
        if (!matcher)
            return {};
        out.m_matchers.push_back(std::move(*matcher));
    }
    return out;
}

SilenceEffect SilenceEffect::fromEvent(const Event& event)
{
    SilenceEffect out;
    if (field::matchers.isIn(event))
        out.m_matchers = alertmanager::parseMatchers(field::matchers(event)).value_or(out.m_matchers);
    return out;
}

bool SilenceEffect::mutes(const LabelValues& alert) const
{
    return !m_matchers.empty() && std::ranges::all_of(m_matchers, [&](const model::Matcher& matcher) {
        const auto label = alert.find(matcher.name());
        return matcher.matches(label == alert.end() ? std::string_view() : std::string_view(label->second));
    });
}

bool SilenceEffect::selects(const std::string& name, const std::string& value) const
{
    const auto rejects = [&](const model::Matcher& matcher) {
        return matcher.name() == name && !matcher.matches(std::string_view(value));
    };
    return spells(name, value) ||
        (std::ranges::contains(m_matchers, name, &model::Matcher::name) && std::ranges::none_of(m_matchers, rejects));
}

bool SilenceEffect::mentions(const std::string& name, const std::string& value) const
{
    return std::ranges::any_of(
        m_matchers, [&](const model::Matcher& matcher) { return matcher.name() == name && matcher.value() == value; });
}

bool SilenceEffect::spells(const std::string& name, const std::string& value) const
{
    return std::ranges::any_of(m_matchers, [&](const model::Matcher& matcher) {
        return matcher.isEqual() && matcher.name() == name && matcher.value() == value;
    });
}

} // namespace halab::lab
