#include "classroom/results.h"

#include "base/text.h"
#include "classroom/vote_bars.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>
#include <vector>

namespace halab::classroom {

std::vector<ExerciseResult> resultsInOrder(const Seat& seat)
{
    std::vector<ExerciseResult> results;
    results.reserve(seat.results.size());
    for (const auto& [lab, result] : seat.results)
        results.push_back(result);
    std::ranges::stable_sort(results, {}, &ExerciseResult::begunAt);
    return results;
}

int minutesWorked(const ExerciseResult& result)
{
    return int(std::lround(seconds(result.workedUntil - result.begunAt) / 60));
}

std::string escapeCsvCell(std::string_view text)
{
    // Includes the full-width forms of East Asian keyboards, which some spreadsheets treat the same way.
    static constexpr std::array<std::string_view, 11> formulaPrefixes{
        "=", "+", "-", "@", "\t", "\r", "\n", "＝", "＋", "－", "＠"};
    const auto first = std::min(text.find_first_not_of(' '), text.size());
    const auto hasPrefix = [&](std::string_view prefix) { return text.substr(first).starts_with(prefix); };
    std::string cell = std::ranges::any_of(formulaPrefixes, hasPrefix) ? "'" : "";
    cell += text;
    if (cell.find_first_of(",;\"\r\n\t") == std::string::npos)
        return cell;
    replaceAll(cell, "\"", "\"\"");
    return '"' + cell + '"';
}

namespace {

/// Returns the votes of the demos by lab and question, each as a text such as "None: 3; One (right): 11".
std::map<std::string, std::map<std::string, std::string>> formatTallies(const Audience& audience)
{
    std::map<std::string, std::map<std::string, std::string>> out;
    for (const auto& poll : audience.polls()) {
        for (const auto& bar : poll.answers.empty() ? std::vector<VoteBar>() : listVotes(poll.question, poll.tally())) {
            auto& cell = out[poll.question.lab][poll.question.id];
            cell += (cell.empty() ? "" : "; ") + bar.label + (bar.isRight ? " (right): " : ": ") +
                std::to_string(bar.count);
        }
    }
    return out;
}

} // namespace

std::string formatResultsCsv(const Roster& roster)
{
    std::set<std::string> questions;
    for (const auto& [number, seat] : roster.seats())
        for (const auto& [lab, result] : seat.results)
            for (const auto& [question, answer] : result.progress.answers)
                questions.insert(question);
    const auto tallies = formatTallies(roster.audience());
    for (const auto& [lab, cells] : tallies)
        for (const auto& [question, cell] : cells)
            questions.insert(question);
    std::string out = "\xef\xbb\xbf"; // without a byte order mark, Excel does not read the names as UTF-8
    out += "seat,name,exercise,steps done,steps,points,minutes,hints taken,hints sent";
    for (const auto& question : questions)
        out += ',' + escapeCsvCell(question);
    out += "\r\n";
    for (const auto& [number, seat] : roster.seats()) {
        auto results = resultsInOrder(seat);
        if (results.empty()) // a student who has started no exercise still gets a row
            results.push_back({.progress = seat.progress});
        for (const auto& result : results) {
            const auto& progress = result.progress;
            const int minutes = minutesWorked(result);
            const auto sent = seat.hintsSent.find(progress.lab);
            const int hintsSent = sent == seat.hintsSent.end() ? 0 : sent->second;
            out += std::to_string(number) + ',' + escapeCsvCell(seat.name) + ',' + escapeCsvCell(progress.lab);
            for (const int value :
                {progress.stepsDone(), progress.stepCount, progress.points, minutes, progress.hintsTaken, hintsSent})
                out += ',' + std::to_string(value);
            for (const auto& question : questions) {
                const auto answer = progress.answers.find(question);
                out += ',' + (answer == progress.answers.end() ? std::string() : escapeCsvCell(answer->second.value));
            }
            out += "\r\n";
        }
    }
    for (const auto& [lab, cells] : tallies) {
        out += ",audience," + escapeCsvCell(lab) + ",,,,,,";
        for (const auto& question : questions)
            out += ',' + (cells.contains(question) ? escapeCsvCell(cells.at(question)) : std::string());
        out += "\r\n";
    }
    return out;
}

} // namespace halab::classroom
