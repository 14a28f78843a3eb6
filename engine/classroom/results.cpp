#include "classroom/results.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <set>
#include <vector>

namespace halab::classroom {

std::string cellOf(std::string_view text)
{
    // Includes the full-width forms of East Asian keyboards, which some spreadsheets treat the same way.
    static constexpr std::array<std::string_view, 11> beginnings{
        "=", "+", "-", "@", "\t", "\r", "\n", "＝", "＋", "－", "＠"};
    const auto first = std::min(text.find_first_not_of(' '), text.size());
    const auto begins = [&](std::string_view one) { return text.substr(first).starts_with(one); };
    std::string cell = std::ranges::any_of(beginnings, begins) ? "'" : "";
    cell += text;
    if (cell.find_first_of(",;\"\r\n\t") == std::string::npos)
        return cell;
    std::string quoted = "\"";
    for (const char c : cell)
        quoted.append(c == '"' ? 2 : 1, c);
    return quoted + '"';
}

namespace results_detail {

/// Returns the seat's results, oldest first. A seat that has started no exercise still gets one entry.
std::vector<Standing> exercisesOf(const Seat& seat)
{
    std::vector<Standing> all;
    all.reserve(seat.results.size() + 1);
    for (const auto& [lab, result] : seat.results)
        all.push_back(result);
    std::ranges::stable_sort(all, {}, &Standing::begunAt);
    if (all.empty())
        all.push_back({.progress = seat.progress});
    return all;
}

} // namespace results_detail

std::string resultsOf(const Roster& roster)
{
    std::set<std::string> questions;
    for (const auto& [number, seat] : roster.seats())
        for (const auto& [lab, result] : seat.results)
            for (const auto& [question, answer] : result.progress.answers)
                questions.insert(question);
    std::string out = "seat,name,exercise,steps done,steps,points,minutes,hints taken,hints sent";
    for (const auto& question : questions)
        out += ',' + cellOf(question);
    out += "\r\n";
    for (const auto& [number, seat] : roster.seats()) {
        for (const auto& [progress, begunAt, workedUntil] : results_detail::exercisesOf(seat)) {
            const auto minutes = static_cast<int>(std::lround(seconds(workedUntil - begunAt) / 60));
            const auto sent = seat.hintsSent.find(progress.lab);
            const int hintsSent = sent == seat.hintsSent.end() ? 0 : sent->second;
            out += std::to_string(number) + ',' + cellOf(seat.name) + ',' + cellOf(progress.lab);
            for (const int figure :
                {std::max(0, progress.step), progress.steps, progress.points, minutes, progress.hints, hintsSent})
                out += ',' + std::to_string(figure);
            for (const auto& question : questions) {
                const auto answer = progress.answers.find(question);
                out += ',' + (answer == progress.answers.end() ? std::string() : cellOf(answer->second.value));
            }
            out += "\r\n";
        }
    }
    return out;
}

} // namespace halab::classroom
