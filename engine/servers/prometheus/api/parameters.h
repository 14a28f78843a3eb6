#pragma once

// The parameters of a request to API v1, and the values that they may have.

#include "base/result.h"
#include "base/time.h"
#include "base/url.h"
#include "host/http/message.h"
#include "prometheus/traits.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::prometheus {

struct ApiError; // answer.h

/// A time as Go's time.Time holds it, wide and wrapping, because the original accepts times far beyond what its
/// milliseconds can hold: what it then makes of them is part of its answers.
struct ApiTime {
    std::int64_t seconds = 0;     ///< since 1970, may have wrapped
    std::int64_t nanoseconds = 0; ///< 0 … 999,999,999

    /// Of storage (series, labels, deletion): seconds × 1000 + …, wrapping.
    std::int64_t milliseconds() const;
    /// Of queries: by way of nanoseconds since 1970, wrapping, so never further than 292 years from there.
    std::int64_t queryMilliseconds() const;
    bool isBefore(const ApiTime& other) const;
    /// At most 292 years.
    Duration since(const ApiTime& earlier) const;

private:
    /// What Go's Time counts, and compares.
    std::int64_t secondsOfYearOne() const;
};

ApiTime apiTimeOf(Time t);
/// Before any sample, and after.
extern const ApiTime apiTimeMin, apiTimeMax;

/// Seconds as a float, or RFC 3339. Error: cannot parse "x" to a valid timestamp
Result<ApiTime> parseApiTime(std::string_view text);
/// Seconds as a float, or a duration. Error: cannot parse "x" to a valid duration
Result<Duration> parseApiDuration(std::string_view text);

/// strconv.Atoi; nothing for another text.
std::optional<long long> goInteger(std::string_view text);
/// Parses `text` like Go's strconv.ParseBool. Returns std::nullopt if it is invalid.
std::optional<bool> parseGoBoolean(std::string_view text);

/// The parameters of a request: of its form body, then of its URL, then of a multipart body.
class ApiParameters {
public:
    explicit ApiParameters(const http::Request& request, const Traits& traits);

    /// For those pages that read a form before they ask for its values: what is wrong with it is an error there, and
    /// they never see a multipart body. `error parsing form values: invalid URL escape "%zz"`
    std::expected<ApiParameters, ApiError> checkedForm() const;

    /// First value; empty if missing.
    std::string get(std::string_view name) const;
    std::vector<std::string> all(std::string_view name) const;

    /// A missing one is `otherwise`; errors as the original's for this parameter.
    std::expected<ApiTime, ApiError> time(std::string_view name, ApiTime otherwise) const;

    const Traits& traits() const { return *m_traits; }
    /// How many elements are wanted at most, 0 = all. Releases before `since` do not look at it.
    std::expected<std::size_t, ApiError> limit(int since) const;

private:
    const Traits* m_traits;
    QueryValues m_values;
    std::size_t m_formSize = 0; ///< values that are not of a multipart body
    std::string m_formFault;
};

} // namespace halab::prometheus
