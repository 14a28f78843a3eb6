#include "classroom/vote_bars.h"

#include "base/append_unique.h"
#include "base/gotext.h"
#include "base/i18n.h"

#include <algorithm>
#include <cmath>

namespace halab::classroom {

namespace {

constexpr std::size_t exactNumbersMax = 8;

double votedValueOf(const std::string& answer) { return goParseFloat(answer).value_or(0); }

/// Returns the smallest of 1, 2, 5, 10, 20 … that is at least `width`.
double roundUpToNiceWidth(double width)
{
    const double magnitude = std::pow(10, std::floor(std::log10(std::max(width, 1.0))));
    for (const double factor : {1, 2, 5})
        if (factor * magnitude >= width)
            return factor * magnitude;
    return 10 * magnitude;
}

/// Returns the ends of up to seven equal ranges. They cover the true value and the middle four fifths of the votes, so
/// that a few wild guesses don't push all others into one range.
std::vector<double> chooseRangeEnds(const PollQuestion& question, const std::map<std::string, int>& tally)
{
    constexpr double rangeCount = 6;
    std::vector<double> values;
    for (const auto& [answer, count] : tally)
        values.insert(values.end(), static_cast<std::size_t>(count), votedValueOf(answer));
    std::ranges::sort(values);
    double low = values.at(values.size() / 10), high = values.at(values.size() - 1 - values.size() / 10);
    for (const auto& answer : question.rightAnswers) {
        low = std::min(low, votedValueOf(answer));
        high = std::max(high, votedValueOf(answer));
    }
    const double width = roundUpToNiceWidth((high - low) / rangeCount);
    std::vector<double> ends{std::floor(low / width) * width};
    while (ends.back() <= high)
        ends.push_back(ends.back() + width);
    return ends;
}

/// Returns the label of the range below `ends[index]`. The first and the last range are open.
std::string labelRange(const PollQuestion& question, const std::vector<double>& ends, std::size_t index)
{
    const auto number = [](double value) { return I18n::formatNumber(value, 0); };
    if (index == 0)
        return "< " + question.textOf(number(ends.front()));
    if (index == ends.size())
        return "≥ " + question.textOf(number(ends.back()));
    const double from = ends[index - 1], to = ends[index] - (question.isWholeNumber ? 1 : 0);
    return (from == to ? std::string() : number(from) + "–") + question.textOf(number(to));
}

} // namespace

std::vector<VoteBar> listVotes(const PollQuestion& question, const std::map<std::string, int>& tally)
{
    std::vector<std::string> answers;
    for (const auto& choice : question.choices)
        appendUnique(answers, choice.id);
    for (const auto& [answer, count] : tally)
        appendUnique(answers, answer);
    for (const auto& answer : question.rightAnswers)
        appendUnique(answers, answer);
    if (question.choices.empty())
        std::ranges::sort(answers, {}, votedValueOf);
    std::vector<VoteBar> bars;
    bars.reserve(answers.size());
    for (const auto& answer : answers)
        bars.push_back({.label = question.textOf(answer),
            .count = tally.contains(answer) ? tally.at(answer) : 0,
            .isRight = std::ranges::contains(question.rightAnswers, answer)});
    return bars;
}

std::vector<VoteBar> groupVotes(const PollQuestion& question, const std::map<std::string, int>& tally)
{
    if (!question.choices.empty() || tally.size() <= exactNumbersMax)
        return listVotes(question, tally);
    const auto ends = chooseRangeEnds(question, tally);
    std::vector<VoteBar> bars;
    for (std::size_t i = 0; i <= ends.size(); ++i)
        bars.push_back({.label = labelRange(question, ends, i)});
    const auto barOf = [&](const std::string& answer) -> VoteBar& {
        return bars.at(static_cast<std::size_t>(std::ranges::upper_bound(ends, votedValueOf(answer)) - ends.begin()));
    };
    for (const auto& [answer, count] : tally)
        barOf(answer).count += count;
    for (const auto& answer : question.rightAnswers) {
        barOf(answer).isRight = true;
        barOf(answer).label += " (" + question.textOf(answer) + ')';
    }
    if (bars.back().count == 0)
        bars.pop_back();
    if (bars.front().count == 0)
        bars.erase(bars.begin());
    return bars;
}

} // namespace halab::classroom
