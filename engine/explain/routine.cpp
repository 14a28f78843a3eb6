#include "explain/routine.h"

#include "base/hash.h"

#include <chrono>
#include <utility>

namespace halab::explain {

namespace routine_detail {

std::uint64_t keyOf(const AlertMark& alert) { return fnv1a(alert.id, fnv1a(alert.name, fnv1a("alert"))); }
std::uint64_t keyOf(const std::string& group) { return fnv1a(group, fnv1a("group")); }

std::uint64_t contentOf(const Fact& fact)
{
    auto out = fnv1a(fact.text, fnv1a(std::to_string(fact.number)));
    for (const auto& alert : fact.alerts)
        out += keyOf(alert) * (alert.isFiring ? 1 : 3); // independent of order
    return out;
}

} // namespace routine_detail

std::vector<std::size_t> Routine::take(const Fact& fact, std::size_t number)
{
    using namespace routine_detail;
    const auto& group = fact.target.group;
    if (isOfLife(fact.what))
        ++m_lives;
    if (fact.what == What::AlertCame && fact.alerts.size() == 1 && fact.alerts.front().isFiring)
        return repeat(keyOf(fact.alerts.front()), 0, m_lives, fact, number);
    const bool isOutcome = fact.what == What::Sent || fact.what == What::AttemptFailed || fact.what == What::GaveUp ||
        fact.what == What::EntryCame;
    for (const auto& alert : fact.alerts)
        if (isOutcome || !alert.isFiring)
            touch(keyOf(alert));
    if (isOutcome && group.empty())
        ++m_unnamed;
    else if (isOutcome)
        touch(keyOf(group));
    const auto content = contentOf(fact);
    if (fact.what == What::Flushed)
        return repeat(group.empty() ? content : keyOf(group), content, m_lives + m_unnamed, fact, number);
    if (fact.what == What::KeptSilent)
        return repeat(fnv1a(group, content), content, m_lives + m_unnamed, fact, number);
    return {};
}

void Routine::touch(std::uint64_t key)
{
    if (const auto found = m_rounds.find(key); found != m_rounds.end())
        found->second.isTouched = true;
}

std::vector<std::size_t> Routine::repeat(
    std::uint64_t key, std::uint64_t content, std::uint64_t era, const Fact& fact, std::size_t number)
{
    constexpr Duration oneMoment = std::chrono::milliseconds{900};
    constexpr std::size_t roundsMax = 100'000; // clearing only means that some repeats are kept
    if (m_rounds.size() > roundsMax)
        m_rounds.clear();
    auto& last = m_rounds[key];
    const bool isSame = !last.numbers.empty() && last.content == content && last.era == era && !last.isTouched;
    if (isSame && std::chrono::abs(fact.at - last.at) <= oneMoment) {
        last.numbers.push_back(number);
        return {};
    }
    auto before = std::exchange(last,
        {.numbers = {number},
            .at = fact.at,
            .content = content,
            .era = era,
            .isForward = fact.at > last.at,
            .repeats = isSame});
    // A change of time direction marks the start of another log.
    const bool isBetween = before.repeats && isSame && before.isForward == last.isForward;
    return isBetween ? std::move(before.numbers) : std::vector<std::size_t>();
}

} // namespace halab::explain
