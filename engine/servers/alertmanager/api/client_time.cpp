#include "alertmanager/api/client_time.h"

#include "base/ascii.h"
#include "base/rfc3339.h"

#include <algorithm>

namespace halab::alertmanager::api {

namespace {

/// The earliest timestamp that is converted between client time and lab time. Go's zero time and 1970 mean "never" or
/// "not set", so they must stay unchanged. The year 9999, which means "forever", is not shifted either.
constexpr Time earliestShiftableTime{std::chrono::hours{24 * 365}};

bool isTimestampField(std::string_view name) { return name == "startsat" || name == "endsat" || name == "updatedat"; }
bool isUserTextField(std::string_view name) { return name == "labels" || name == "annotations"; }

/// Shifts the RFC 3339 timestamp `date`. Returns `date` unchanged if it is invalid, is before
/// earliestShiftableTime, or would overflow. The result has three fractional digits if `date` has three, otherwise as
/// many as needed.
std::string shiftTimestamp(std::string_view date, const TimestampShift& shiftFor)
{
    auto shifted = parseApiDateTime(date);
    if (!shifted || shifted->instant < earliestShiftableTime)
        return std::string(date);
    const auto shift = shiftFor(shifted->instant);
    if (shift > Duration::zero() && shifted->instant > Time::max() - shift)
        return std::string(date);
    shifted->instant += shift;
    constexpr std::size_t decimalPointIndex = 19;
    const bool hasThreeDecimals = date.size() > decimalPointIndex && date[decimalPointIndex] == '.' &&
        date.find_first_not_of("0123456789", decimalPointIndex + 1) == decimalPointIndex + 4;
    return hasThreeDecimals ? formatRfc3339Milli(*shifted) : formatRfc3339Nano(*shifted);
}

/// Returns the index just past the JSON string whose opening quote is at `from`. Returns json.size() if the string is
/// unterminated.
std::size_t endOfString(std::string_view json, std::size_t from)
{
    for (auto at = from + 1; at < json.size(); ++at) {
        if (json[at] == '\\')
            ++at;
        else if (json[at] == '"')
            return at + 1;
    }
    return json.size();
}

} // namespace

Duration shiftToClientTime(Time timestamp, Time labNow, ClockOffset ahead)
{
    return timestamp > labNow ? ahead.rounded : std::min(ahead.rounded, labNow - timestamp + ahead.exact);
}

std::string shiftTimestamps(std::string_view json, const TimestampShift& shiftFor)
{
    std::string out;
    out.reserve(json.size());
    std::string field;
    // userTextDepth is the depth of the enclosing labels or annotations object, or 0 outside such an object.
    int depth = 0, userTextDepth = 0;
    for (std::size_t at = 0; at < json.size();) {
        const char c = json[at];
        if (c != '"') {
            if (c == '{' && ++depth > 0 && userTextDepth == 0 && isUserTextField(field))
                userTextDepth = depth;
            if (c == '}') {
                if (depth-- == userTextDepth)
                    userTextDepth = 0;
                field.clear();
            }
            out += c;
            ++at;
            continue;
        }
        const auto end = endOfString(json, at);
        const auto string = json.substr(at, end - at);
        const auto next = json.find_first_not_of(" \t\r\n", end);
        const bool isName = next != std::string_view::npos && json[next] == ':';
        const bool isTerminated = string.size() >= 2 && string.back() == '"';
        if (isName && isTerminated)
            field = userTextDepth == 0 ? lowerAscii(std::string(string.substr(1, string.size() - 2))) : std::string();
        if (!isName && isTerminated && isTimestampField(field))
            out += '"' + shiftTimestamp(string.substr(1, string.size() - 2), shiftFor) + '"';
        else
            out += string;
        at = end;
    }
    return out;
}

http::Request convertToLabTime(http::Request request, Time labNow, ClockOffset ahead, const http::Responder& responder)
{
    request.body = shiftTimestamps(request.body, [&](Time) { return -ahead.rounded; });
    responder.edit([labNow, ahead](http::Response& response) {
        if (response.headers.value("Content-Type").starts_with("application/json"))
            response.body = shiftTimestamps(
                response.body, [&](Time timestamp) { return shiftToClientTime(timestamp, labNow, ahead); });
    });
    return request;
}

} // namespace halab::alertmanager::api
