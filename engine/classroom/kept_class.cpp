#include "classroom/kept_class.h"

#include "base/json.h"

#include <algorithm>
#include <chrono>

namespace halab::classroom {

namespace kept_class_detail {

constexpr std::size_t bytesMax = 64 * 1024 * 1024;

void write(json::Writer& out, std::string_view key, Time at)
{
    if (!isZero(at))
        out.key(key).integer(unixMilliseconds(at));
}

Time timeFrom(const json::Value& value)
{
    constexpr double latest = 4e12; // the year 2096
    const auto* ms = value.number();
    return ms && *ms > 0 && *ms < latest ? fromUnixMilliseconds(static_cast<std::int64_t>(*ms)) : zeroTime;
}

void write(json::Writer& out, const Seat& seat, const std::string& ticket)
{
    out.beginObject().field("seat", seat.number).field("ticket", ticket);
    out.field("name", seat.name).field("typed", seat.typed);
    write(out, "joined", seat.joinedAt);
    write(out, "heard", seat.heardAt);
    write(out, "done", seat.doneAt);
    classroom::write(out.key("progress"), seat.progress);
    out.key("hints").beginObject();
    for (const auto& [lab, count] : seat.hintsSent)
        out.field(lab, count);
    out.endObject().key("results").beginArray();
    for (const auto& [lab, result] : seat.results) {
        out.beginObject();
        write(out, "begun", result.begunAt);
        write(out, "until", result.workedUntil);
        classroom::write(out.key("progress"), result.progress);
        out.endObject();
    }
    out.endArray().endObject();
}

Seat seatFrom(const json::Value& value)
{
    Seat seat;
    seat.number = static_cast<int>(value["seat"].numberOr(0));
    seat.name = bounded(value["name"].text(), nameBytesMax + idBytesMax); // leaves space for a suffix such as " (2)"
    seat.typed = bounded(value["typed"].text(), nameBytesMax);
    seat.joinedAt = timeFrom(value["joined"]);
    seat.heardAt = seat.movedAt = timeFrom(value["heard"]);
    seat.doneAt = timeFrom(value["done"]);
    seat.progress = progressFrom(value["progress"]);
    if (const auto* hints = value["hints"].object())
        for (const auto& [lab, count] : *hints)
            seat.hintsSent[lab] = static_cast<int>(count.numberOr(0));
    const auto& results = value["results"];
    for (std::size_t i = 0; i < std::min(results.size(), Roster::resultsOfSeatMax); ++i) {
        const auto& result = results.at(i);
        const auto progress = progressFrom(result["progress"]);
        seat.results[progress.lab] = {
            .progress = progress, .begunAt = timeFrom(result["begun"]), .workedUntil = timeFrom(result["until"])};
    }
    return seat;
}

} // namespace kept_class_detail

std::string keptClassOf(const Roster& roster, Time now)
{
    using namespace kept_class_detail;
    json::Writer out;
    out.beginObject();
    write(out, "at", now);
    out.key("lastOrder").unsignedInteger(roster.lastOrder());
    classroom::write(out.key("task"), roster.task());
    out.key("seats").beginArray();
    for (const auto& [number, seat] : roster.seats())
        write(out, seat, roster.ticketOf(number));
    out.endArray().endObject();
    return out.take();
}

Result<KeptClass> keptClassFrom(std::string_view json)
{
    using namespace kept_class_detail;
    if (json.size() > bytesMax)
        return fail(ErrorKind::Limit, "the class is too large");
    const auto value = json::parse(json);
    HALAB_TRY(value);
    KeptClass out{.at = timeFrom((*value)["at"]),
        .task = taskFrom((*value)["task"]),
        .lastOrder = static_cast<std::uint64_t>(std::max(0.0, (*value)["lastOrder"].numberOr(0)))};
    const auto& seats = (*value)["seats"];
    for (std::size_t i = 0; i < std::min(seats.size(), Roster::seatsMax); ++i)
        if (auto seat = seatFrom(seats.at(i)); seat.number > 0 && !isZero(seat.joinedAt))
            out.seats.emplace_back(std::move(seat), seats.at(i)["ticket"].text());
    return out;
}

} // namespace halab::classroom
