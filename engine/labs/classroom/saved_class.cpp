#include "classroom/saved_class.h"

#include "base/json.h"

#include <algorithm>
#include <chrono>

namespace halab::classroom {

namespace {

constexpr std::size_t savedClassBytesMax = 64 * 1024 * 1024;

void writeTimeIfSet(json::Writer& out, std::string_view key, Time at)
{
    if (!isZero(at))
        out.key(key).integer(unixMilliseconds(at));
}

Time parseUnixMilliseconds(const json::Value& value)
{
    constexpr double latest = 4e12; // the year 2096
    const auto* ms = value.number();
    return ms && *ms > 0 && *ms < latest ? fromUnixMilliseconds(static_cast<std::int64_t>(*ms)) : zeroTime;
}

void writeSeat(json::Writer& out, const Seat& seat, const std::string& ticket)
{
    out.beginObject().field("seat", seat.number).field("ticket", ticket);
    out.field("name", seat.name).field("typed", seat.enteredName);
    writeTimeIfSet(out, "joined", seat.joinedAt);
    writeTimeIfSet(out, "heard", seat.lastContactAt);
    writeTimeIfSet(out, "done", seat.doneAt);
    classroom::writeJson(out.key("progress"), seat.progress);
    out.key("hints").objectOf(seat.hintsSent).key("results").beginArray();
    for (const auto& [lab, result] : seat.results) {
        out.beginObject();
        writeTimeIfSet(out, "begun", result.begunAt);
        writeTimeIfSet(out, "until", result.workedUntil);
        classroom::writeJson(out.key("progress"), result.progress);
        out.endObject();
    }
    out.endArray().endObject();
}

Seat parseSeat(const json::Value& value)
{
    Seat seat;
    seat.number = static_cast<int>(value["seat"].numberOr(0));
    // leaves space for a suffix such as " (2)"
    seat.name = truncateToLine(value["name"].text(), nameBytesMax + idBytesMax);
    seat.enteredName = truncateToLine(value["typed"].text(), nameBytesMax);
    seat.joinedAt = parseUnixMilliseconds(value["joined"]);
    seat.lastContactAt = seat.lastProgressAt = parseUnixMilliseconds(value["heard"]);
    seat.doneAt = parseUnixMilliseconds(value["done"]);
    seat.progress = parseProgress(value["progress"]);
    if (const auto* hints = value["hints"].object())
        for (const auto& [lab, count] : *hints)
            seat.hintsSent[lab] = static_cast<int>(count.numberOr(0));
    const auto& results = value["results"];
    for (std::size_t i = 0; i < std::min(results.size(), Roster::resultsPerSeatMax); ++i) {
        const auto& result = results.at(i);
        const auto progress = parseProgress(result["progress"]);
        seat.results[progress.lab] = {.progress = progress,
            .begunAt = parseUnixMilliseconds(result["begun"]),
            .workedUntil = parseUnixMilliseconds(result["until"])};
    }
    return seat;
}

} // namespace

std::string serializeClass(const Roster& roster, Time now)
{
    json::Writer out;
    out.beginObject();
    writeTimeIfSet(out, "at", now);
    out.key("lastOrder").unsignedInteger(roster.lastCommandNumber());
    classroom::writeJson(out.key("task"), roster.task());
    out.key("seats").beginArray();
    for (const auto& [number, seat] : roster.seats())
        writeSeat(out, seat, roster.ticketOf(number));
    out.endArray().key("polls").beginArray();
    for (const auto& poll : roster.audience().polls())
        if (!poll.answers.empty())
            classroom::writeJson(out, poll);
    out.endArray().endObject();
    return out.take();
}

Result<SavedClass> parseSavedClass(std::string_view json)
{
    if (json.size() > savedClassBytesMax)
        return fail(
            ErrorKind::Limit, "the class is too large (limit: " + std::to_string(savedClassBytesMax >> 20U) + " MiB)");
    const auto value = json::parse(json);
    HALAB_TRY(value);
    SavedClass out{.savedAt = parseUnixMilliseconds((*value)["at"]),
        .task = parseTask((*value)["task"]),
        .lastCommandNumber = static_cast<std::uint64_t>(std::max(0.0, (*value)["lastOrder"].numberOr(0)))};
    const auto& seats = (*value)["seats"];
    for (std::size_t i = 0; i < std::min(seats.size(), Roster::seatsMax); ++i)
        if (auto seat = parseSeat(seats.at(i)); seat.number > 0 && !isZero(seat.joinedAt))
            out.seats.emplace_back(std::move(seat), seats.at(i)["ticket"].text());
    const auto& polls = (*value)["polls"];
    for (std::size_t i = 0; i < std::min(polls.size(), Audience::pollsMax); ++i)
        out.polls.push_back(parseAudiencePoll(polls.at(i)));
    return out;
}

} // namespace halab::classroom
